#!/bin/sh
# Starts ZooKeeper on one node. Spacelike sets NODE and HOSTS_db. Arguments are added to Java's.
mkdir -p data
echo "$NODE" >data/myid
printf '%s\n' "tickTime=${TICK_TIME:-500}" "snapCount=${SNAP_COUNT:-100000}" "initLimit=${INIT_LIMIT:-10}" \
    "syncLimit=${SYNC_LIMIT:-4}" dataDir=data clientPort=2181 admin.enableServer=false preAllocSize=256 >zoo.cfg
for peer in ${HOSTS_db:?}; do
    [ "${peer##*-}" -le "${VOTERS:-255}" ] || role=:observer
    echo "server.${peer##*-}=$peer:2888:3888$role" >>zoo.cfg
done
for jar in zookeeper zookeeper-jute slf4j-api slf4j-simple metrics-core snappy-java commons-io netty-handler netty-common; do
    jars=${jars:+$jars:}${JAVA_JARS:-/usr/share/java}/$jar.jar
done
exec java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Dzookeeper.jmx.log4j.disable=true \
    -cp "$jars" "$@" org.apache.zookeeper.server.quorum.QuorumPeerMain zoo.cfg
