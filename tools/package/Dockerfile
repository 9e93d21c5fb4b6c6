# From the root of the repository: docker build -t bellwether -f tools/package/Dockerfile .
ARG BASE=debian:12-slim

FROM $BASE AS build
RUN apt-get update && apt-get install -y --no-install-recommends git
COPY . /source
RUN /source/tools/package/build /package

FROM $BASE
COPY --from=build /package /package
RUN apt-get update && apt-get install -y --no-install-recommends /package/*.deb python3 && rm -r /package /var/lib/apt/lists/*
USER nobody
WORKDIR /tmp
ENTRYPOINT ["bellwether"]
