package staffapi_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"serasi/node/tests/nodetest/answerschema"
)

func TestAnswersMayGrowAndRequestsStayStrict(t *testing.T) {
	w := newWorld(t)
	description := w.do("", "GET", base+"/openapi.json", "").want(200).Body.Bytes()
	client, err := answerschema.AsPublished(description)
	if err != nil {
		t.Fatal(err)
	}
	ourTests, err := answerschema.New(description)
	if err != nil {
		t.Fatal(err)
	}
	const answer = `{"lang": "id", "theme": "auto", "text": "100", "motion": "auto", "font": "atkinson", "keys": "off"}`
	header := http.Header{"Content-Type": {"application/json"}}
	if err := ourTests.Check("getDisplay", http.StatusOK, header, []byte(answer)); err != nil {
		t.Fatal(err)
	}
	for name, later := range map[string]string{
		"a field": strings.Replace(answer, `"font"`, `"later": 1, "font"`, 1),
		"a value": strings.Replace(answer, `"atkinson"`, `"later"`, 1),
	} {
		if err := client.Check("getDisplay", http.StatusOK, header, []byte(later)); err != nil {
			t.Errorf("a client refuses %s of a later release: %v", name, err)
		}
		if ourTests.Check("getDisplay", http.StatusOK, header, []byte(later)) == nil {
			t.Errorf("the tests of answers overlook %s that the document lacks", name)
		}
	}

	var document struct {
		Components struct {
			Schemas map[string]struct {
				AdditionalProperties any
				Properties           map[string]struct{ Enum []any }
			}
		}
	}
	if err := json.Unmarshal(description, &document); err != nil {
		t.Fatal(err)
	}
	if sent := document.Components.Schemas["Display"]; sent.AdditionalProperties != false || len(sent.Properties["font"].Enum) == 0 {
		t.Errorf("the display settings of a request are described as %+v", sent)
	}
}
