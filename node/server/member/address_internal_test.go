package member

import (
	"strings"
	"testing"

	"serasi/node/server/datadir"
)

func TestANewAddressIsSoughtOutsideTheOfficeFirst(t *testing.T) {
	for name, c := range map[string]struct{ advertise, listen, now, seen, want string }{
		"behind a router":    {"", "0.0.0.0:7400", "old:7400", "new new", "new:7400 office:7400"},
		"a configured name":  {"name:7400", "0.0.0.0:7400", "old:443", "new", "name:7400 new:7400 new:443 office:7400"},
		"one interface":      {"", "10.0.0.2:7400", "old:7400", "new", "new:7400 10.0.0.2:7400 office:7400"},
		"members disagree":   {"old:1", ":2", "old:1", "a b c d e", "a:2 a:1 b:2 b:1 office:2"},
		"nobody has seen it": {"", ":7400", "office:7400", "", ""},
	} {
		cfg := datadir.Config{Advertise: c.advertise, Listen: c.listen}
		if got := strings.Join(guesses(cfg, c.now, "office", strings.Fields(c.seen)), " "); got != c.want {
			t.Errorf("%s: %s", name, got)
		}
	}
}
