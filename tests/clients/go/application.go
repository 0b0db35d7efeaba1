package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log"
	"os"
	"strings"
	"sync"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

// application runs the commands of ../README.md.
func application(endpoint, caFile, user, password string) {
	pem, err := os.ReadFile(caFile)
	if err != nil {
		log.Fatal(err)
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(pem)
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{endpoint}, TLS: &tls.Config{RootCAs: roots}, Username: user, Password: password,
	})
	if err != nil {
		log.Fatal(err)
	}
	session, err := concurrency.NewSession(client, concurrency.WithTTL(600))
	if err != nil {
		log.Fatal(err)
	}
	var locks sync.Map
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		command, name, _ := strings.Cut(lines.Text(), " ")
		go func() {
			if result, err := runCommand(session, &locks, command, name); err != nil {
				fmt.Printf("failed %s: %v\n", command, err)
			} else {
				fmt.Println(result, name)
			}
		}()
	}
}

func runCommand(session *concurrency.Session, locks *sync.Map, command, name string) (string, error) {
	ctx := context.Background()
	switch command {
	case "watch":
		watchForever(session.Client(), name)
	case "get":
		_, err := session.Client().Get(ctx, name)
		return "got", err
	case "lock":
		mutex := concurrency.NewMutex(session, name)
		locks.Store(name, mutex)
		return "locked", mutex.Lock(ctx)
	case "unlock":
		mutex, _ := locks.Load(name)
		return "unlocked", mutex.(*concurrency.Mutex).Unlock(ctx)
	case "campaign":
		return "elected", concurrency.NewElection(session, name).Campaign(ctx, "go")
	}
	return "", errors.New("unknown command")
}

func watchForever(client *clientv3.Client, key string) {
	for {
		for response := range client.Watch(context.Background(), key, clientv3.WithCreatedNotify()) {
			if response.Err() != nil {
				log.Println("watch", key, response.Err())
			} else if response.Created {
				fmt.Println("watching", key)
			}
			for _, event := range response.Events {
				fmt.Println("event", key, string(event.Kv.Value))
			}
		}
	}
}
