package dev.quoin.tests.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.google.protobuf.ByteString;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import dev.quoin.protocol.method.EtcdMethods;
import dev.quoin.protocol.rpc.DeleteRangeRequest;
import dev.quoin.protocol.rpc.RangeRequest;
import dev.quoin.protocol.rpc.RangeResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests searching, reading, comparing and editing keys. */
@ParameterizedClass
@EnumSource(Access.class)
@ExtendWith(Fixtures.class)
class KeysIT {
    private static final int EVENTS = 250;
    /** Matches the test password as text and in base64. */
    private static final Pattern SECRET = Pattern.compile("hunter|aHVudGVy");

    private static final String MARKUP = "/app/<img src=x onerror=alert(1)>";

    @Parameter
    Access access;

    private static Cluster cluster;
    private BrowserSession session;

    @BeforeParameterizedClassInvocation
    static void start(Access access) throws IOException {
        cluster = Fixtures.cluster(access);
        cluster.put("/app/config", "{\"limit\":9007199254740993,\"name\":\"first\"}");
        cluster.put("/app/config", "{\"limit\":9007199254740993,\"name\":\"second\"}");
        cluster.put("/app/greeting", "hello");
        cluster.put(MARKUP, "<script>alert(2)</script>");
        cluster.put("/app/turned\u202e", "a\u0007b");
        cluster.put(
                ByteString.copyFromUtf8("/app/raw").concat(ByteString.copyFrom(new byte[] {(byte) 0xff})),
                ByteString.copyFrom(new byte[] {0, 1, (byte) 0xfe}));
        cluster.put("/app/large", "x".repeat(1_500_000));
        cluster.put("/registry/pods/default/web", KubernetesObjects.pod("web"));
        cluster.putAll(
                IntStream.range(0, EVENTS)
                        .mapToObj("/registry/events/default/e%04d"::formatted)
                        .toList(),
                "e");
    }

    @BeforeEach
    void open() {
        session = new BrowserSession(cluster.url(0)).open("keys");
        access.enter(session);
    }

    @AfterEach
    void close() {
        if (session != null) {
            session.close();
        }
    }

    private Locator value() {
        return session.page().locator("pre.value");
    }

    @Test
    void loadsTreeInPages() {
        session.item("/registry/").click();
        session.item("events/").click();
        session.item("default/").click();
        session.item("e0000").scrollIntoViewIfNeeded();
        assertThat(session.item("e0150")).hasCount(0);
        session.item("Show more").first().click();
        session.item("e0150").click();
        session.awaitText("/registry/events/default/e0150");
    }

    @Test
    void navigatesTreeWithKeyboard() {
        session.item("All keys").focus();
        session.item("/app/").waitFor();
        session.page().keyboard().press("ArrowDown");
        // Other classes share the cluster, and may have added an earlier folder.
        assertThat(session.page().getByRole(AriaRole.TREEITEM).nth(1)).isFocused();
        session.item("/app/").focus();
        session.page().keyboard().press("ArrowRight");
        session.item("config").waitFor();
        session.page().keyboard().press("ArrowDown");
        session.page().keyboard().press("End");
        session.page().keyboard().press("Home");
        assertThat(session.item("All keys")).isFocused();
    }

    @Test
    void detectsValueFormat() {
        session.item("/registry/").click();
        session.item("pods/").click();
        session.item("default/").click();
        session.item("web").click();
        assertThat(value()).containsText("kind: Pod");
        assertThat(value()).containsText("namespace: default");
        assertThat(value()).containsText("spec: containers: - image: registry.example/main:1 name: main");
        session.page().getByLabel("Hex").check();
        assertThat(value()).containsText("6b 38 73 00");
        session.openKey("/app/config");
        assertThat(value()).containsText("\"limit\": 9007199254740993");
    }

    /** Keys and values are always rendered as text, never as markup. */
    @Test
    void rendersMarkupAndControlCharactersAsText() {
        session.item("/app/").click();
        session.item("<img src=x onerror=alert(1)>").click();
        assertThat(value()).hasText("<script>alert(2)</script>");
        session.item("turned\\u202e").click();
        assertThat(value()).hasText("a\\u0007b");
        session.item("raw\\xff").click();
        assertThat(value()).containsText("00 01 fe");
        session.item("large").click();
        session.awaitText("1,500,000 characters");
        assertThat(session.page().locator("quoin-shell img[src=x]")).hasCount(0);
    }

    @Test
    void showsSimilarKeysDifferently() {
        List<String> names = List.of(
                "foo",
                "foo ",
                " foo",
                "f  oo",
                "f oo",
                "foo\u00a0",
                "foo\u2423",
                "foo\n",
                "foo\\n",
                "\u00e9",
                "e\u0301");
        cluster.putAll(names.stream().map(name -> "/similar/" + name).toList(), "");
        session.openKey("/similar/foo");
        for (String shown : List.of(
                "foo",
                "foo\u2423",
                "\u2423foo",
                "f\u2423\u2423oo",
                "f oo",
                "foo\\u00a0",
                "foo\\u2423",
                "foo\\n",
                "foo\\\\n",
                "\u00e9",
                "e\\u0301")) {
            assertThat(session.item(shown)).hasCount(1);
        }
    }

    @Test
    void revealsAKeyThatIsSelectedWhileTheTreeLoads() {
        session.item("/registry/").waitFor();
        session.go("Leases");
        assertThat(session.item("/registry/")).hasCount(0);
        cluster.put("/similar/late", "arrived");
        // The root's first request ends among the events, so a second request continues after /registry/.
        List<Route> held = new ArrayList<>();
        session.page().route(url -> url.endsWith("Range"), route -> {
            if (held.isEmpty() && route.request().postData().contains("/registry0")) {
                held.add(route);
            } else {
                route.resume();
            }
        });
        session.open("keys");
        session.page().waitForCondition(() -> !held.isEmpty());

        session.openKey("/similar/late");
        assertThat(value()).hasText("arrived");
        held.getFirst().resume();

        assertThat(session.item("late")).hasCount(1);
    }

    @Test
    void hidesSecretValuesUntilAsked() {
        Locator shell = session.page().locator("quoin-shell");
        String json = "{\"kind\":\"Secret\",\"apiVersion\":\"v1\",\"data\":{\"password\":\"aHVudGVy\"}}";
        session.watch("/registry/secrets/");
        cluster.put("/registry/secrets/db", KubernetesObjects.secret("db", "hunter1"));
        cluster.put("/registry/secrets/db", KubernetesObjects.secret("db", "hunter2"));
        cluster.put("/registry/secrets/json", json);
        session.link("/registry/secrets/json").waitFor();
        assertThat(shell).not().containsText(SECRET);

        session.openKey("/registry/secrets/db");
        assertThat(value()).containsText("password: (hidden)");
        session.page()
                .getByText("Versions", new Page.GetByTextOptions().setExact(true))
                .click();
        session.button("Compare secret values").waitFor();
        assertThat(shell).not().containsText(SECRET);
        session.button("Compare secret values").click();
        assertThat(session.page().locator(".difference .removed")).containsText("aHVudGVyMQ==");
        session.button("Show secret values").click();
        assertThat(value()).containsText("password: aHVudGVyMg==");

        session.openKey("/registry/secrets/json");
        assertThat(value()).containsText("password: (hidden)");
        assertThat(shell).not().containsText(SECRET);
    }

    @Test
    void hidesCompressedSecretValuesUntilAsked() {
        Locator shell = session.page().locator("quoin-shell");
        session.watch("/packed/secrets/");
        cluster.put("/packed/secrets/db", KubernetesObjects.frame(0, KubernetesObjects.secret("db", "hunter1")));
        cluster.put("/packed/secrets/db", KubernetesObjects.deflated(KubernetesObjects.secret("db", "hunter2")));
        cluster.put("/packed/secrets/unknown", KubernetesObjects.frame(7, KubernetesObjects.secret("db", "hunter3")));
        assertThat(session.page().locator(".events .glance"))
                .hasText(new String[] {"Unreadable compressed object", "Secret", "Secret"});

        session.openKey("/packed/secrets/db");
        assertThat(value()).containsText("password: (hidden)");
        session.page()
                .getByText("Versions", new Page.GetByTextOptions().setExact(true))
                .click();
        session.button("Compare secret values").waitFor();
        assertThat(shell).not().containsText(SECRET);
        session.button("Compare secret values").click();
        assertThat(session.page().locator(".difference .removed")).containsText("aHVudGVyMQ==");
        session.button("Show secret values").click();
        assertThat(value()).containsText("password: aHVudGVyMg==");

        session.openKey("/packed/secrets/unknown");
        assertThat(value()).containsText("unknown format");
        assertThat(session.page().locator(".forms")).hasCount(0);
        assertThat(shell).not().containsText(SECRET);
    }

    @Test
    void searchCoversCompressedObjectsAndCountsUnreadableOnes() {
        String filler = new Random(1).ints(10_000).mapToObj(Integer::toString).collect(Collectors.joining());
        ByteString json = ByteString.copyFromUtf8("{\"filler\":\"" + filler + "\",\"note\":\"name: needle\"}");
        cluster.put("/packed/search/json", KubernetesObjects.deflated(json));
        cluster.put("/packed/search/pod", KubernetesObjects.deflated(KubernetesObjects.pod("needle")));
        cluster.put("/packed/search/other", KubernetesObjects.deflated(KubernetesObjects.pod("hay")));
        cluster.put("/packed/search/encrypted", "k8s:enc:aescbc:v1:key:0123");
        cluster.put("/packed/search/truncated", KubernetesObjects.deflated(json).substring(0, 100));
        for (int length : new int[] {10, json.size() + 1, Integer.MAX_VALUE}) {
            cluster.put("/packed/search/length" + length, KubernetesObjects.deflated(json, length));
        }

        session.search("/packed/search/", "name: needle");

        session.awaitText("2 found in 8 keys. 5 encrypted or unreadable values could not be searched.");
        session.link("/packed/search/pod").click();
        assertThat(value()).containsText("kind: Pod");
        session.link("/packed/search/json").click();
        assertThat(value()).containsText("\"note\": \"name: needle\"");
    }

    @Test
    void searchFindsTextInValues() {
        session.search("/app/", "HELLO");
        session.awaitText("1 found in");
        session.link("/app/greeting").click();
        assertThat(value()).hasText("hello");
    }

    @Test
    void showsConflictInsteadOfOverwriting() {
        cluster.put("/app/shared", "old");
        session.openKey("/app/shared");
        session.button("Edit").click();
        session.editor().fill("mine");
        cluster.put("/app/shared", "theirs");
        session.button("Put").click();
        session.confirm("Put");
        session.awaitText("Another client has changed the key");
        assertThat(session.page().locator(".conflict")).containsText("theirs");
        Assertions.assertThat(read("/app/shared")).isEqualTo("theirs");
        session.button("Keep my changes").click();
        session.button("Put").click();
        session.confirm("Put");
        session.awaitAnnouncement("Value saved.");
        Assertions.assertThat(read("/app/shared")).isEqualTo("mine");
        assertThat(value()).hasText("mine");
        session.button("Delete").click();
        session.confirm("Delete");
        session.awaitText("There is no such key.");
    }

    @Test
    void createsKey() {
        session.link("New key").click();
        session.page()
                .getByLabel("Key", new Page.GetByLabelOptions().setExact(true))
                .fill("/app/new");
        session.button("Enter value").click();
        session.editor().fill("fresh");
        session.button("Put").click();
        session.confirm("Put");
        assertThat(value()).hasText("fresh");
        Assertions.assertThat(read("/app/new")).isEqualTo("fresh");
    }

    @Test
    void comparesTwoVersions() {
        session.openKey("/app/config");
        session.page()
                .getByText("Versions", new Page.GetByTextOptions().setExact(true))
                .click();
        assertThat(session.page().locator(".difference .removed")).containsText("\"first\"");
        assertThat(session.page().locator(".difference .added")).containsText("\"second\"");
    }

    @Test
    void watchesAndExportsPrefix() throws IOException {
        session.item("/app/").click();
        session.button("Watch").click();
        session.awaitText("Nothing has changed since revision");
        cluster.put("/app/ticks", "1");
        assertThat(session.page().getByRole(AriaRole.LOG)).containsText("/app/ticks");
        Download file =
                session.page().waitForDownload(() -> session.button("Export").click());
        Assertions.assertThat(Files.readString(file.path()))
                .contains("\"key\":\"L2FwcC9ncmVldGluZw==\",\"value\":\"aGVsbG8=\"");
    }

    @Test
    void searchFindsTextAnywhereInBinaryValuesAndKubernetesObjects() {
        cluster.put("/values/search/binary", binary(70_000).concat(ByteString.copyFromUtf8("Gr\u00fc\u00dfe")));
        cluster.put("/values/search/pod", KubernetesObjects.pod("web"));
        session.search("/values/search/", "gr\u00dc\u00dfe");
        assertThat(session.page().locator(".found")).hasText("/values/search/binary");
        session.search("/values/search/", "image: registry.example");
        assertThat(session.page().locator(".found")).hasText("/values/search/pod");
    }

    @Test
    void comparisonShowsDifferencesThatTheFormatHides() {
        assertDiffers(
                "binary",
                binary(70_000).concat(ByteString.copyFromUtf8("A")),
                binary(70_000).concat(ByteString.copyFromUtf8("B")),
                "00011170 42");
        assertDiffers("json", ByteString.copyFromUtf8("{\"a\":1}"), ByteString.copyFromUtf8("{\"a\": 1}"), "\"a\": 1");
        assertDiffers(
                "encrypted", ByteString.copyFromUtf8("k8s:enc:1"), ByteString.copyFromUtf8("k8s:enc:2"), "k8s:enc:2");
        assertDiffers("escape", ByteString.copyFromUtf8("\\u0007"), ByteString.copyFromUtf8("\u0007"), "00000000 07");
    }

    private void assertDiffers(String name, ByteString before, ByteString after, String addedLine) {
        cluster.put("/values/" + name, before);
        cluster.put("/values/" + name, after);
        session.go("Keys");
        session.awaitText("Select a key or a prefix.");
        session.openKey("/values/" + name);
        session.page()
                .getByText("Versions", new Page.GetByTextOptions().setExact(true))
                .click();
        assertThat(session.page().locator(".difference .added")).containsText(addedLine);
    }

    /** Returns bytes that are not valid UTF-8. */
    private static ByteString binary(int length) {
        return ByteString.copyFrom("\u00ff".repeat(length), StandardCharsets.ISO_8859_1);
    }

    @Test
    void savingAgainAfterLostResponseIsNoConflict() {
        cluster.put("/values/retried", "old");
        session.openKey("/values/retried");
        for (String[] attempts : new String[][] {{"same", "same"}, {"first", "second"}}) {
            session.button("Edit").click();
            session.page()
                    .route(
                            url -> url.endsWith("Txn"),
                            route -> {
                                route.fetch();
                                route.abort();
                            },
                            new Page.RouteOptions().setTimes(1));
            save(attempts[0]);
            session.awaitText("The value may or may not be saved");
            Assertions.assertThat(read("/values/retried")).isEqualTo(attempts[0]);

            save(attempts[1]);

            assertThat(value()).hasText(attempts[1]);
            session.awaitAnnouncement("Value saved.");
        }
    }

    @Test
    void editorIsReadOnlyWhilePutWaits() {
        cluster.put("/values/slow", "old");
        session.openKey("/values/slow");
        session.button("Edit").click();
        List<Route> held = new ArrayList<>();
        session.page().route(url -> url.endsWith("Txn"), held::add);

        save("sent");
        session.page().waitForCondition(() -> held.size() == 1);
        assertThat(session.editor()).not().isEditable();
        held.getFirst().abort();
        assertThat(session.editor()).isEditable();

        save("corrected");
        session.page().waitForCondition(() -> held.size() == 2);
        session.awaitText("Saving the value");
        held.getLast().resume();
        assertThat(value()).hasText("corrected");
    }

    @Test
    void deleteWithLostResponseReportsUnknownOutcome() {
        cluster.put("/values/doomed", "old");
        session.openKey("/values/doomed");
        session.page().route(url -> url.endsWith("Txn"), route -> {
            route.fetch();
            route.abort();
        });

        session.button("Delete").click();
        session.confirm("Delete");

        session.awaitText("The key may or may not be deleted");
        session.awaitText("There is no such key.");
    }

    private void save(String text) {
        session.editor().fill(text);
        session.button("Put").click();
        session.confirm("Put");
    }

    @Test
    void keepsFocusAfterSave() {
        cluster.put("/values/focused", "old");
        session.openKey("/values/focused");
        session.button("Edit").press("Enter");
        assertThat(session.editor()).isFocused();
        save("new");
        assertThat(session.button("Edit")).isFocused();
    }

    @Test
    void asksBeforeDiscardingDraft() {
        cluster.putAll(List.of("/edit/draft", "/edit/elsewhere"), "stored");
        session.openKey("/edit/draft");
        session.button("Edit").click();
        session.editor().fill("unsaved");

        session.item("elsewhere").click();
        session.confirm("Cancel");
        assertThat(session.page()).hasURL(Pattern.compile(BrowserSession.encode("/edit/draft") + "$"));
        assertThat(session.editor()).hasValue("unsaved");

        session.item("elsewhere").click();
        session.confirm("Discard");
        assertThat(session.page().locator("h2.key")).hasText("/edit/elsewhere");
    }

    @Test
    void treeFollowsChanges() {
        cluster.putAll(List.of("/tree/deleted-here", "/tree/deleted-outside", "/tree/kept"), "");
        session.openKey("/tree/deleted-here");
        session.item("deleted-here").waitFor();
        session.button("Delete").click();
        session.confirm("Delete");
        assertThat(session.item("deleted-here")).hasCount(0);

        session.item("kept").focus();
        cluster.putAll(List.of("/tree/added-1", "/tree/added-2"), "");
        cluster.call(
                EtcdMethods.KV_DELETE_RANGE,
                DeleteRangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("/tree/deleted-outside"))
                        .build());
        assertThat(session.item("deleted-outside")).hasCount(0);
        assertThat(session.item("added-2")).isVisible();
        assertThat(session.item("kept")).isFocused();

        cluster.put("/tree/refreshed", "");
        session.button("Refresh").click();
        assertThat(session.item("refreshed")).isVisible();
    }

    @Test
    void previewEndsBetweenCharacters() {
        session.watch("/values/preview/");
        cluster.put("/values/preview/euros", "x" + "\u20ac".repeat(100));
        assertThat(session.page().locator(".glance")).hasText("x" + "\u20ac".repeat(39) + "...");
    }

    /** A page from another origin can neither read nor change data. */
    @Test
    void rejectsCrossOriginRequests() {
        String call = cluster.url(0) + "/console/call/etcdserverpb.KV/DeleteRange";
        try (Page foreign =
                Fixtures.chromium().browser().newPage(new Browser.NewPageOptions().setIgnoreHTTPSErrors(true))) {
            foreign.navigate(cluster.url(1) + "/health");
            Object answers = foreign.evaluate("""
                    async (address) => {
                      const body = new Uint8Array([10, 13, ...new TextEncoder().encode("/app/greeting")]);
                      const ask = (options) => fetch(address, {method: "POST", body, ...options})
                          .then((response) => response.type + response.status, () => "refused");
                      return [await ask({headers: {"X-Quoin-Console": "1"}}), await ask({mode: "no-cors"})].join(" ");
                    }""", call);
            Assertions.assertThat(answers).isEqualTo("refused opaque0");
        }
        Assertions.assertThat(read("/app/greeting")).isEqualTo("hello");
    }

    private static String read(String key) {
        RangeResponse response = (RangeResponse) cluster.call(
                EtcdMethods.KV_RANGE,
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
        return response.getKvsCount() == 0 ? "" : response.getKvs(0).getValue().toStringUtf8();
    }
}
