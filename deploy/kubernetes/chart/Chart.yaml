apiVersion: v2
name: quoin
description: A cluster of Quoin, a key-value store compatible with the etcd v3 API
type: application
version: 0.1.0
appVersion: 0.1.0
