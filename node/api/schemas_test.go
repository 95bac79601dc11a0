package api_test

import (
	"os"
	"strings"
	"testing"
)

// Generated clients name their types after the schemas, so a name that was released must stay.
// testdata/schemas.txt only grows: add the new names at each release.
func TestPublishedSchemasStay(t *testing.T) {
	published, err := os.ReadFile("testdata/schemas.txt")
	if err != nil {
		t.Fatal(err)
	}
	schemas := newWorld(t).spec().Parts.Schemas
	for name := range strings.FieldsSeq(string(published)) {
		if _, ok := schemas[name]; !ok {
			t.Errorf("the schema %s is gone; if its Go type has a new name, add it to publishedNames in schemas.go", name)
		}
	}
}

// To compare the document before and after a change: OPENAPI=/tmp/before.json go test -count=1 -run TestDumpDocument.
func TestDumpDocument(t *testing.T) {
	document := newWorld(t).do("", "GET", base+"/openapi.json", "").want(200)
	if file := os.Getenv("OPENAPI"); file != "" {
		if err := os.WriteFile(file, document.Body.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
