/** A plugin written as a third party would write it. */
module com.example.greeting {
    requires dev.quoin.api;

    provides dev.quoin.api.transport.PagesProvider with
            com.example.greeting.GreetingPagesProvider;
}
