# syntax=docker/dockerfile:1
#
# The image of a Quorate node: see docs/operate/containers.md.
#
#   docker build -t quorate --build-arg COMMIT=$(git rev-parse --short=10 HEAD) .

FROM debian:bookworm-slim AS build
# The packages' alternatives link manual pages into this directory, which the slim image lacks.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && apt-get install -y --no-install-recommends openjdk-17-jdk-headless maven ca-certificates \
 && rm -rf /var/lib/apt/lists/*
WORKDIR /src
COPY . .
# The context has no .git, so only this argument can tell quorate --version the commit.
ARG COMMIT=unknown
# No tests, gates or Debian package: the image is built from sources that have passed them.
RUN --mount=type=cache,target=/root/.m2,sharing=locked \
    mvn -B -ntp -pl cli -am -Dquick -Djdeb.skip "-Dgit.commit.id.abbrev=$COMMIT" pre-integration-test \
 && mv cli/target/quick/quorate-*/quorate-* /opt/quorate

FROM debian:bookworm-slim
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && apt-get install -y --no-install-recommends openjdk-17-jre-headless curl ca-certificates \
 && rm -rf /var/lib/apt/lists/* \
 && useradd --system --uid 10001 --user-group --home-dir /var/lib/quorate --shell /usr/sbin/nologin quorate \
 && install -d -o quorate -g root -m 770 /var/lib/quorate
COPY --from=build /opt/quorate /opt/quorate
# Checks that the image is complete, and creates the optional class archives while it may write there.
RUN ln -s /opt/quorate/bin/quorate /usr/local/bin/quorate && quorate --version && (/opt/quorate/bin/class-archive --node || true)
ENV QUORATE_BASE_PATH=/var/lib/quorate HOME=/var/lib/quorate
# Kubernetes can check runAsNonRoot only for a number. OpenShift takes any user, of the group root.
USER 10001
WORKDIR /var/lib/quorate
VOLUME /var/lib/quorate
# Peers, JSON-RPC, metrics
EXPOSE 30333 9944 9615
# It knows the port only by the variable: set another with QUORATE_RPC_PORT, not with --rpc-port.
HEALTHCHECK --interval=10s --timeout=3s --start-period=20s --retries=3 \
  CMD curl -fsS -o /dev/null --max-time 2 "http://127.0.0.1:${QUORATE_RPC_PORT:-9944}/health"
# The launcher replaces itself by Java, so SIGTERM reaches the node; give it 10 s, its own limit is 5.
ENTRYPOINT ["quorate"]
