# Usage: sh copy-keys.sh SECRET KEYSTORE
#
# Copies the keys of the Secret into a keystore that the node can write, because it stores rotated keys and the keys of
# instances there. A key that has not changed in the Secret since it was copied is not copied again, because that would
# undo a rotation. No key is ever deleted.
set -eu
umask 077
mkdir -p "$2"
cd "$2"
for key in node.json operator.json consensus.json reader.json; do
  [ -e "$1/$key" ] || continue
  checksum=$(sha256sum <"$1/$key")
  if cmp -s "$1/$key" "$key"; then
    echo "$key is the Secret's"
  elif [ -e "$key" ] && grep -qsxF "$checksum" ".$key.copied"; then
    echo "$key has changed on the volume, and the node uses that key: update the Secret"
  else
    if [ -e "$key" ]; then
      old=$(mktemp "$key.replaced-XXXXXX")
      mv "$key" "$old"
      echo "kept the previous $key as $old"
    fi
    cat "$1/$key" >.tmp-copy
    sync .tmp-copy
    mv .tmp-copy "$key"
    echo "copied $key from the Secret"
  fi
  echo "$checksum" >.tmp-copy
  sync .tmp-copy
  mv .tmp-copy ".$key.copied"
done
