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
	config := clientv3.Config{
		Endpoints: []string{endpoint}, TLS: &tls.Config{RootCAs: roots}, Username: user, Password: password,
	}
	client, err := clientv3.New(config)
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
		if command == "watch-once" {
			go watchOnce(config, name)
			continue
		}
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

// watchOnce watches a key with a client of its own, and relies on the library to resume the watch.
func watchOnce(config clientv3.Config, key string) {
	client, err := clientv3.New(config)
	if err == nil {
		err = watch(client, key)
	}
	fmt.Printf("failed watch-once: %v\n", err)
}

func watchForever(client *clientv3.Client, key string) {
	for {
		log.Println("watch", key, watch(client, key))
	}
}

// watch prints the events of a key until the library ends the watch.
func watch(client *clientv3.Client, key string) (err error) {
	for response := range client.Watch(context.Background(), key, clientv3.WithCreatedNotify()) {
		if err = response.Err(); err == nil && response.Created {
			fmt.Println("watching", key)
		}
		for _, event := range response.Events {
			fmt.Println("event", key, string(event.Kv.Value))
		}
	}
	return err
}
