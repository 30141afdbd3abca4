apiVersion: v2
name: quorate
description: One member's validator node in a Quorate network, in which organisations agree on one ordered log
type: application
# The version of Quorate that the chart belongs to.
version: 0.8.0
