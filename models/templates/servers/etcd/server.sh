# Starts etcd on one node. Spacelike sets HOST, ADDRESS and HOSTS_db. Arguments are added to the server's.
for peer in $HOSTS_db; do
    cluster=${cluster:+$cluster,}$peer=http://$peer:2380
done
exec etcd --name "$HOST" --data-dir data --initial-cluster "$cluster" \
    --listen-peer-urls "http://$ADDRESS:2380" --initial-advertise-peer-urls "http://$HOST:2380" \
    --listen-client-urls "http://$ADDRESS:2379" --advertise-client-urls "http://$HOST:2379" "$@"
