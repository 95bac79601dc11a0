package today

import (
	"testing"

	"serasi/node/health"
	"serasi/node/web/ui"
)

func TestTheDayTellsASilentBalaiByItsColour(t *testing.T) {
	ails := []health.Ailment{{Title: "something"}}
	for want, c := range map[string]health.Checkup{
		ui.Good: {Balais: []health.Contact{{Lamp: health.Healthy}}},
		ui.Wait: {Balais: []health.Contact{{Lamp: health.Healthy}}, Ailments: ails},
		ui.Bad:  {Balais: []health.Contact{{Lamp: health.Healthy}, {Lamp: health.CutOff}}, Ailments: ails},
	} {
		if got := checkupKind(c); got != want {
			t.Errorf("%+v is drawn as %s, want %s", c, got, want)
		}
	}
}
