package staffapi_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"testing"
)

var writeClient = flag.Bool("write-client", false, "write the generated files of node/client")

// Package client has one method for each call, and the types that the server uses now.
func TestClientIsCurrent(t *testing.T) {
	files, err := newWorld(t).api.ClientSource()
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range files {
		file := filepath.Join("..", "..", "client", name)
		if *writeClient {
			if err := os.WriteFile(file, want, 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if have, err := os.ReadFile(file); err != nil || !bytes.Equal(have, want) {
			t.Errorf("%s is missing or out of date; run: go generate ./node/client", file)
		}
	}
}
