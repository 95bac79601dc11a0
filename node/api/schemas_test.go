package api_test

import (
	"os"
	"os/exec"
	"path/filepath"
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

func TestRedoclyFindsNoErrorInTheDocument(t *testing.T) {
	redocly, err := exec.LookPath("redocly")
	if err != nil {
		t.Skip("not tried, for want of redocly (npm ci in .ci/js): the lint of the OpenAPI document")
	}
	file := filepath.Join(t.TempDir(), "openapi.json")
	if err := os.WriteFile(file, newWorld(t).do("", "GET", base+"/openapi.json", "").want(200).Body.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	lint := exec.CommandContext(t.Context(), redocly, "lint", "--extends", "recommended", "--format", "summary", file)
	lint.Env = append(os.Environ(), "REDOCLY_TELEMETRY=off", "REDOCLY_SUPPRESS_UPDATE_NOTICE=true")
	if said, err := lint.CombinedOutput(); err != nil {
		t.Errorf("%v:\n%s", err, said)
	}
}
