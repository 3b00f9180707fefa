#!/usr/bin/env bash
# Goal: the packaged units run, sellers are kept apart, and a service survives an upgrade, new keys and later secrets.
# Method: systemd_root.sh runs this as root under a real systemd, in a root folder that is thrown away.
set -euxo pipefail
test -d /packaging
export SANQUAN_TEST_KEYS=1 SANQUAN_PROFILE=/root/mine
units=/usr/lib/systemd/system
sellers=(weather the-lake-district-weather-service 3rd.port)
cd /root

eventually() { timeout 60 bash -c 'until "$@"; do sleep 0.2; done' - "$@"; }
is_ready() { eventually curl --fail --silent --insecure "$@"; }
process_of() { systemctl show --value --property MainPID "sanquan-serve@$1"; }
user_of() { stat -c %u "/proc/$(process_of "$1")"; }
count_users() { for seller in "${sellers[@]}"; do user_of "$seller"; done | sort -u | wc -l; }
all_are_ready() { for number in "${!sellers[@]}"; do is_ready "https://seller.test:844$number/readyz"; done; }

sanquan network create --validators 1 --kind demo --dir mine
sanquan network start --dir mine
sanquan network stop --dir mine
cp /packaging/sanquan-node@.service "$units/"
sh /packaging/postinst configure
cp mine/genesis.bin mine/client.toml /var/lib/sanquan/
mv mine/nodes/* /var/lib/sanquan/nodes/
chown -R sanquan: /var/lib/sanquan
for node in /var/lib/sanquan/nodes/*; do systemctl enable --now "sanquan-node@${node##*/}"; done
eventually sanquan status

# Earlier releases named no user, and corrected no owners.
sed '/^User=/d; /^ExecStartPre=/d' /packaging/sanquan-serve@.service >"$units/sanquan-serve@.service"
mkdir /var/lib/sanquan-serve
for number in "${!sellers[@]}"; do
    sanquan join "seller$number"
    sanquan approve "seller$number.application.json" --as informatisation-authority <<<y
    sanquan serve prepare "server$number" --address "seller.test:844$number" --as "seller$number"
    sed -i "s/\"seller$number\"/\"${sellers[number]}\"/" "server$number/client.toml"
    cp -r "server$number" "/var/lib/sanquan-serve/${sellers[number]}"
    systemctl enable --now "sanquan-serve@${sellers[number]}"
done
all_are_ready
if [ -e /proc/net/if_inet6 ]; then is_ready 'https://[::1]:8440/readyz'; fi
test "$(count_users)" = 1

before=$(process_of weather)
cp /packaging/sanquan-serve@.service "$units/"
install -D -t /usr/lib/sanquan /packaging/serve/own-folder
install -t "$units-generators" /packaging/serve/sanquan-serve-generator
sh /packaging/serve/postinst configure 0.1 | grep Restart
test "$(process_of weather)" = "$before"
all_are_ready
systemctl restart 'sanquan-serve@*'
all_are_ready
test "$(count_users)" = 3

folder=/var/lib/sanquan-serve/weather/serve/X-SELLER0
sanquan serve prepare server0 --as seller0
rm -r "$folder/keys" "$folder/passphrase"
cp -r server0/serve/X-SELLER0/{keys,passphrase} "$folder/"
install -m 600 /dev/null "$folder/lake.secret"
touch /root/linked /root/shared
ln -s /root/linked /root "$folder/"
ln /root/shared "$folder/"
echo 'SERVE_OPTIONS=--metrics 127.0.0.1:9443' >/etc/default/sanquan-serve@weather
systemctl restart sanquan-serve@weather
all_are_ready
test "$(stat -c %u "$folder/lake.secret")" = "$(user_of weather)"
test "$(stat -c %u /root /root/linked /root/shared | sort -u)" = 0
is_ready http://127.0.0.1:9443/metrics | grep 'sanquan_serve_on_duty 1'

# A first start under the present unit, of an instance that is not enabled.
systemctl disable --now sanquan-serve@3rd.port
rm -r /var/lib/{,private/}sanquan-serve/3rd.port
cp -r server2 /var/lib/sanquan-serve/3rd.port
systemctl daemon-reload
systemctl start sanquan-serve@3rd.port
kill -9 "$(process_of weather)"
all_are_ready
test "$(count_users)" = 3

# The portal starts from its example settings, on port 443.
install -d -m 700 /var/lib/sanquan-portal
install -D -m 644 <(echo '<!doctype html>') /usr/share/sanquan/console/index.html
openssl req -config /dev/null -x509 -newkey ed25519 -nodes -subj /CN=seller.test -keyout tls.key -out tls.crt
cp mine/client.toml mine/genesis.bin tls.crt tls.key /var/lib/sanquan-portal/
sed s/data.example.org/seller.test/ /portal.example.toml >/var/lib/sanquan-portal/portal.toml
cp /packaging/sanquan-portal.service "$units/"
systemctl enable --now sanquan-portal
is_ready https://seller.test/v1/status
touch /out/passed
