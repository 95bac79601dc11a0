package answerschema_test

import (
	"net/http"
	"testing"

	"serasi/node/tests/nodetest/answerschema"
)

const description = `{
	"paths": {"/cases/{id}": {"get": {"operationId": "getCase", "responses": {
		"200": {"content": {"application/json": {"schema": {"$ref": "#/components/schemas/Case"}}}},
		"default": {"content": {"application/problem+json": {"schema": {"type": "object", "required": ["code"]}}}}
	}}}},
	"components": {"schemas": {"Case": {
		"type": "object", "additionalProperties": false, "required": ["state"],
		"properties": {"state": {"enum": ["open"]}, "at": {"type": "string", "format": "date-time"}, "team": {"type": "array"}}
	}}}
}`

func TestEachKindOfMisfitIsNoticed(t *testing.T) {
	checker, err := answerschema.New([]byte(description))
	if err != nil {
		t.Fatal(err)
	}
	for name, tt := range map[string]struct {
		status      int
		media, body string
		fits        bool
	}{
		"a case":                    {200, "application/json", `{"state":"open","team":[]}`, true},
		"a refusal":                 {404, "application/problem+json", `{"code":"x"}`, true},
		"a picture":                 {200, "image/png", `PNG`, true},
		"a hidden field":            {200, "application/json", `{"state":"open","secret":1}`, false},
		"a missing field":           {200, "application/json", `{}`, false},
		"a value outside the list":  {200, "application/json", `{"state":""}`, false},
		"null for a list":           {200, "application/json", `{"state":"open","team":null}`, false},
		"a day for a time":          {200, "application/json", `{"state":"open","at":"2027-01-04"}`, false},
		"a status that is unlisted": {202, "application/json", `{"state":"open"}`, false},
		"a refusal without a code":  {409, "application/problem+json", `{}`, false},
	} {
		err := checker.Check("getCase", tt.status, http.Header{"Content-Type": {tt.media}}, []byte(tt.body))
		if (err == nil) != tt.fits {
			t.Errorf("%s: %v", name, err)
		}
	}
}
