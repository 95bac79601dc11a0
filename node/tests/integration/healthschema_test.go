package integration_test

import (
	"net/http"
	"testing"

	"serasi/node/nodetest"
	"serasi/node/nodetest/virtual"
)

func TestWhatOthersStateFitsTheSchemaOfHealth(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nil, "SRK", "MGL")
		srk := c.Of("SRK")
		var answer struct {
			Balais []struct{ Said map[string]any }
		}
		c.WaitFor("a statement of the other node", func() bool {
			srk.Must("admin", http.MethodGet, "/health", nil, &answer)
			return len(answer.Balais) > 0 && answer.Balais[0].Said["scoresVoters"] == true
		})
		var description struct {
			Components struct {
				Schemas map[string]struct{ Properties map[string]any }
			}
		}
		srk.Must("admin", http.MethodGet, "/openapi.json", nil, &description)
		for field := range answer.Balais[0].Said {
			if description.Components.Schemas["Statement"].Properties[field] == nil {
				t.Errorf("the schema forbids the field %s", field)
			}
		}
		c.Check()
	})
}
