package staffapi_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/npm"
	"serasi/testdata/long"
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

// A field that the document hides would be missing from every generated client.
func TestNoSchemaHidesAFieldOfItsAnswer(t *testing.T) {
	neverSent := []string{"Statement.Admins"} // mail addresses for backup peers, which cluster health removes
	if hidden := newWorld(t).api.HiddenFields(); !slices.Equal(hidden, neverSent) {
		t.Errorf("the document hides %v, want only %v", hidden, neverSent)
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
	long.Test(t)
	tools := npm.Install(t, "@redocly/cli@2.101.1")
	document := newWorld(t).do("", "GET", base+"/openapi.json", "").want(200).Body.Bytes()
	if err := os.WriteFile(filepath.Join(tools.Dir, "openapi.json"), document, 0o600); err != nil {
		t.Fatal(err)
	}
	run := func(args ...string) ([]byte, error) {
		redocly := tools.Command(filepath.Join(tools.Dir, "node_modules", ".bin", "redocly"), args...)
		redocly.Env = append(redocly.Env, "REDOCLY_TELEMETRY=off", "REDOCLY_SUPPRESS_UPDATE_NOTICE=true")
		return redocly.CombinedOutput()
	}
	if said, err := run("--version"); err != nil {
		t.Skipf("not tried, for want of Node.js 26: %s\n%s", t.Name(), said)
	}
	if said, err := run("lint", "--extends", "recommended", "--format", "summary", "openapi.json"); err != nil {
		t.Errorf("%v:\n%s", err, said)
	}
}
