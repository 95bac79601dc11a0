package features_test

import (
	"bytes"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/server/monitor"
	"serasi/replication"
)

func TestAnErrorThatLastsIsLoggedLessAndLessOften(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		log := new(monitor.LogTail).Attach(slog.New(slog.NewTextHandler(&out, nil))).With("balai", "SRK")
		vote := func(peer string, term int) {
			log.Error("no vote", "peer", peer, "term", term, "error", fmt.Errorf("read tcp 10.0.0.1:%d: reset", 30000+term))
		}
		const minutesInAWeek = 7 * 24 * 60
		for term := range minutesInAWeek {
			vote("MGL", term)
			log.Info("an election begins", replication.RaftLogKey, "", "term", term)
			<-time.After(time.Minute) // in virtual time
		}
		vote("BKS", 1)
		for i := range 10 {
			log.Error("a request failed", "request", fmt.Sprint(1000+i))
			log.Info("a backup was made")
		}
		// Three lines at once, eight until the pause is a day long, and then one a day.
		for text, want := range map[string]int{
			"peer=MGL": 16, "an election begins": 16, "peer=BKS": 1,
			"a request failed": 10, "a backup was made": 10, `"not logged since"=1439`: 10,
		} {
			if got := strings.Count(out.String(), text); got != want {
				t.Errorf("%s is logged %d times, want %d", text, got, want)
			}
		}

		<-time.After(2 * time.Hour)
		out.Reset()
		vote("MGL", 1)
		if out.Len() == 0 {
			t.Error("an error that has come back is not logged")
		}
	})
}
