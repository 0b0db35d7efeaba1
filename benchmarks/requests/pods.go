package main

import (
	"bytes"
	"compress/gzip"
	"encoding/binary"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
)

const (
	readyVersion      = 4
	podsPerDeployment = 25
	placeBytes        = 11
	nameCharacters    = "bcdfghjklmnpqrstvwxz2456789"
)

// alphabets has the text alphabets of RecordedBytes.java. Timestamps keep their recorded values.
var alphabets = []string{"0123456789abcdef", "0123456789", "abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ",
	nameCharacters, nameCharacters}

// A template is a recorded key or value, with the encoded places of the fields that differ between pods.
type template struct{ text, places []byte }

// readPods returns a generator of ready pods, and their mean size. Recording.java describes the file's format.
func readPods(file string) (generate generator, meanBytes int, err error) {
	compressed, err := os.ReadFile(file)
	if err != nil {
		return nil, 0, err
	}
	reader, err := gzip.NewReader(bytes.NewReader(compressed))
	if err != nil {
		return nil, 0, err
	}
	var in bytes.Buffer
	if _, err := io.Copy(&in, reader); err != nil {
		return nil, 0, err
	}
	number := func() int { return int(binary.BigEndian.Uint32(in.Next(4))) }
	next := func() template { return template{in.Next(number()), in.Next(number() * placeBytes)} }
	var keys, values []template
	total := 0
	for range number() {
		for version := range number() {
			if key, value := next(), next(); version == readyVersion {
				keys, values, total = append(keys, key), append(values, value), total+len(value.text)
			}
		}
	}
	return func(index int, version int64) ([]byte, []byte) {
		deployment := index / podsPerDeployment
		owners := []int{deployment / 20, deployment, index % 5000, index, index*2 + int(version)}
		key := keys[deployment%len(keys)].stamp(owners)
		// Random suffixes alone could collide within a Deployment.
		copy(key[len(key)-2:], fmt.Sprintf("%02d", index%podsPerDeployment))
		return key, values[deployment%len(keys)].stamp(owners)
	}, total / len(values), nil
}

// stamp fills each place with random text, which depends on the field and on the owner in the place's scope.
func (t template) stamp(owners []int) []byte {
	out := bytes.Clone(t.text)
	for place := t.places; len(place) > 0; place = place[placeBytes:] {
		offset, length, scope, alphabet := binary.BigEndian.Uint32(place), place[4], place[5], int(place[6])
		if alphabet >= len(alphabets) {
			continue
		}
		random := rand.NewPCG(uint64(owners[scope]), uint64(binary.BigEndian.Uint32(place[7:]))<<8|uint64(scope))
		for i := offset; i < offset+uint32(length); i++ {
			if out[i] != '-' && out[i] != '.' {
				out[i] = alphabets[alphabet][random.Uint64()>>32*uint64(len(alphabets[alphabet]))>>32]
			}
		}
	}
	return out
}
