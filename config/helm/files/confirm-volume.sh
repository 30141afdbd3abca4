# Usage: sh confirm-volume.sh BASE_PATH COMMAND
#
# Keeps a validator from starting on a volume that no node has used, until the operator has run COMMAND. The consent is
# a file on the volume, because a value of the chart would still be set on the day when the volume is lost. The script
# waits instead of failing, because kubectl exec needs a running container.
set -eu
# The first process of a container ignores every signal for which it has no handler.
trap 'exit 1' TERM
[ ! -e "$1/format" ] || exit 0
if [ ! -e "$1/confirmed" ]; then
  echo "This volume is new, so it has no record of the votes that the validator has signed."
  echo "If the validator has run before, first take the precautions in docs/operate/recovery.md#a-disk-is-lost."
  echo "To start the validator, run: $2"
fi
until [ -e "$1/confirmed" ]; do
  sleep 1
done
echo "The operator has confirmed the new volume."
