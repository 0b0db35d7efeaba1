package dev.quoin.net.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class EventLoopsTest {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void closesChannelsOfLoopThatIsRunningTask(boolean epoll) throws InterruptedException {
        Channel channel;
        EventLoop loop;
        try (EventLoops loops = new EventLoops("test", 1, epoll)) {
            channel = loops.tcp().newChannel();
            loops.group().register(channel).sync();
            loop = channel.eventLoop();
            CountDownLatch running = new CountDownLatch(1);
            loop.execute(() -> {
                running.countDown();
                while (!loop.isShuttingDown()) {
                    Thread.yield();
                }
            });
            running.await();
        }
        loop.terminationFuture().await();

        assertThat(channel.isOpen()).isFalse();
    }
}
