apiVersion: v2
name: quorate
description: One member's validator in a Quorate network
type: application
# The version of Quorate that the chart belongs to.
version: 0.5.0
