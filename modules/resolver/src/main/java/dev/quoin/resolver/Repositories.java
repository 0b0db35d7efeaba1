package dev.quoin.resolver;

import eu.maveniverse.maven.mima.context.Context;
import eu.maveniverse.maven.mima.context.ContextOverrides;
import eu.maveniverse.maven.mima.context.Runtimes;
import eu.maveniverse.maven.mima.extensions.mmr.MavenModelReader;
import eu.maveniverse.maven.mima.extensions.mmr.ModelRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.maven.model.License;
import org.eclipse.aether.RepositoryException;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.graph.DependencyNode;
import org.eclipse.aether.graph.Exclusion;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.util.filter.DependencyFilterUtils;
import org.eclipse.aether.util.repository.SimpleArtifactDescriptorPolicy;

/** Maven's resolver, with the local repository, mirrors, proxies and credentials of the user's {@code settings.xml}. */
final class Repositories implements AutoCloseable {
    /** The server provides these. With its own SLF4J, a modular plugin would not write to the member's log. */
    private static final List<Exclusion> PROVIDED = List.of(
            new Exclusion("dev.quoin", "quoin-api", "*", "*"), new Exclusion("org.slf4j", "slf4j-api", "*", "*"));

    private final Context context;
    private final List<RemoteRepository> remotes;

    /** A downloaded jar, and the licences that its POM declares or inherits. */
    record Library(Artifact artifact, List<License> licenses) {}

    /** Searches the given repositories, each as {@code ID=URL}, then those of the settings, and Maven Central last. */
    Repositories(List<String> additional) {
        String shipped = System.getProperty("quoin.repository");
        context = Runtimes.INSTANCE
                .getRuntime()
                .create(ContextOverrides.create()
                        .withUserSettings(true)
                        .userProperties(shipped == null ? Map.of() : Map.of("maven.repo.local.tail", shipped))
                        .repositories(List.of())
                        .keepBareRepositories(true)
                        .addRepositoriesOp(ContextOverrides.AddRepositoriesOp.PREPEND)
                        .checksumPolicy(ContextOverrides.ChecksumPolicy.FAIL)
                        // By default, an artifact with a missing or invalid POM has no dependencies.
                        .artifactDescriptorPolicy(new SimpleArtifactDescriptorPolicy(false, false))
                        .build());
        Map<String, RemoteRepository> byId = new LinkedHashMap<>();
        for (String text : additional) {
            String[] pair = text.split("=", 2);
            byId.put(pair[0], new RemoteRepository.Builder(pair[0], "default", pair[1]).build());
        }
        context.remoteRepositories().forEach(remote -> byId.putIfAbsent(remote.getId(), remote));
        byId.putIfAbsent(ContextOverrides.CENTRAL.getId(), ContextOverrides.CENTRAL);
        remotes = context.repositorySystem()
                .newResolutionRepositories(context.repositorySystemSession(), List.copyOf(byId.values()));
    }

    /** Returns the plugin's jar, followed by its runtime dependencies. */
    List<Library> resolve(String coordinates, Consumer<String> warnings) throws RepositoryException {
        CollectRequest plugin = new CollectRequest()
                .setRepositories(remotes)
                .addDependency(new Dependency(new DefaultArtifact(coordinates), "runtime", false, PROVIDED));
        DependencyRequest request = new DependencyRequest(plugin, DependencyFilterUtils.classpathFilter("runtime"));
        MavenModelReader poms = new MavenModelReader(context);
        List<Library> libraries = new ArrayList<>();
        for (ArtifactResult result : context.repositorySystem()
                .resolveDependencies(context.repositorySystemSession(), request)
                .getArtifactResults()) {
            Artifact artifact = result.getArtifact();
            DependencyNode node = result.getRequest().getDependencyNode();
            if (artifact.isSnapshot() || node.getVersionConstraint().getRange() != null) {
                warnings.accept(artifact
                        + " is a snapshot or comes from a version range, so a later run may give another result");
            }
            if (artifact.getExtension().equals("jar")) {
                ModelRequest pom = ModelRequest.builder()
                        .setArtifact(artifact.setFile(null))
                        .setRepositories(node.getRepositories())
                        .build();
                libraries.add(new Library(
                        artifact, poms.readModel(pom).getEffectiveModel().getLicenses()));
            } else if (libraries.isEmpty() || !artifact.getExtension().equals("pom")) {
                throw new RepositoryException(artifact + " is not a jar");
            }
        }
        return libraries;
    }

    @Override
    public void close() {
        context.close();
    }
}
