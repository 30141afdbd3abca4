# syntax=docker/dockerfile:1
#
# The image of a Quorate node: see docs/operate/containers.md.
#
#   docker build -t quorate --build-arg COMMIT=$(git rev-parse --short=10 HEAD) .

FROM debian:trixie-slim AS build
# The packages' alternatives link manual pages into this directory, which the slim image lacks.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && apt-get install -y --no-install-recommends openjdk-25-jdk-headless ca-certificates curl unzip \
 && rm -rf /var/lib/apt/lists/*

# Quorate and its libraries need Java SE, and these for direct memory, TLS, socket options and the metrics of the process.
ARG NODE_MODULES=java.se,jdk.unsupported,jdk.net,jdk.management
# These provide character sets, locales and a file system behind the interfaces of Java SE. Without
# them, a chain's module could compute other results in this image than on the other nodes.
ARG PROVIDER_MODULES=jdk.charsets,jdk.localedata,jdk.zipfs
# For operators: jcmd, flight recordings and remote JMX.
ARG TOOL_MODULES=jdk.jcmd,jdk.jfr,jdk.management.agent
# jlink copies the certificate authorities that the JDK was built with. Debian's current ones replace them.
RUN jlink --add-modules "$NODE_MODULES,$PROVIDER_MODULES,$TOOL_MODULES" \
      --compress=zip-6 --no-header-files --no-man-pages --output /opt/java \
 && cp /etc/ssl/certs/java/cacerts /opt/java/lib/security/cacerts \
 && /opt/java/bin/java -Xshare:dump >/dev/null

WORKDIR /src
COPY . .
# The context has no .git, so only this argument can tell quorate --version the commit.
ARG COMMIT=unknown
# No tests, gates or Debian package: the image is built from sources that have passed them.
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    ./mvnw -B -ntp -pl dist -am -Dquick -Djdeb.skip "-Dgit.commit.id.abbrev=$COMMIT" pre-integration-test \
 && mv dist/target/quick/quorate-*/quorate-* /opt/quorate

FROM debian:trixie-slim
# curl is for health checks. Every user may enter the working directory, because docker run --user can name any.
RUN apt-get update \
 && apt-get install -y --no-install-recommends curl \
 && apt-get clean \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --system --uid 10001 --user-group --home-dir /var/lib/quorate --shell /usr/sbin/nologin quorate \
 && install -d -o quorate -g root -m 775 /var/lib/quorate
COPY --from=build /opt/java /opt/java
COPY --from=build /opt/quorate /opt/quorate
ENV JAVA_HOME=/opt/java PATH=/opt/quorate/bin:/opt/java/bin:$PATH
# Checks that the image is complete, and creates the optional class archive while it may write there.
RUN quorate --version && (class-archive || true)
# The image sets no QUORATE_ variable, because that would override a mounted node.toml. XDG_DATA_HOME only moves the
# default base path to the volume, as /var/lib/quorate/CHAIN.
ENV HOME=/var/lib/quorate XDG_DATA_HOME=/var/lib
# Kubernetes can check runAsNonRoot only for a number. OpenShift takes any user, of the group root.
USER 10001
WORKDIR /var/lib/quorate
VOLUME /var/lib/quorate
# Peers, JSON-RPC, metrics
EXPOSE 30333 9944 9615
# Some engines replace an unhealthy container, so the check must not depend on a quorum. The start period ends with the
# first success. The check knows the port only by its variable.
HEALTHCHECK --interval=10s --timeout=5s --start-period=30m --retries=12 \
  CMD curl -fsS -o /dev/null --noproxy '*' --max-time 4 "http://127.0.0.1:${QUORATE_RPC_PORT:-9944}/live"
# The launcher replaces itself by Java, so SIGTERM reaches the node; give it 10 s, its own limit is 5.
ENTRYPOINT ["quorate"]
