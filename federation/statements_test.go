package federation_test

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/federation"
	"serasi/federation/link"
	"serasi/node/tests/nodetest/virtual"
	"serasi/node/tests/nodetest/wait"
)

func keeping(t *testing.T, n *node, known ...federation.Statement) {
	t.Helper()
	c := n.config()
	c.Statements = map[string][]federation.Statement{"weather": known}
	n.open(t, c)
}

func (n *node) hasStatement(owner, body string) bool {
	return slices.ContainsFunc(n.gossip.Statements("weather"), func(e federation.Statement) bool {
		return e.Owner == owner && string(e.Body) == body
	})
}

// A statement reaches all, also a member that comes when its owner has gone; a long one too.
func TestStatementsAreKeptByAll(t *testing.T) { virtual.Test(t, testStatementsAreKeptByAll) }

func testStatementsAreKeptByAll(t *testing.T) {
	all := ports(t, "SOE", "ANT", "GAU")
	keeping(t, all[0])
	keeping(t, all[1])
	long := string(make([]byte, federation.MaxStatement))
	for _, body := range []string{"rain", long, "sun"} {
		if err := all[0].gossip.State("weather", []byte(body)); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "ANT to have it", func() bool { return all[1].hasStatement("SOE", body) })
	}
	if err := all[0].endpoint.Close(); err != nil {
		t.Fatal(err)
	}
	keeping(t, all[2])
	wait.For(t, "GAU to have it from ANT", func() bool { return all[2].hasStatement("SOE", "sun") })
	if all[2].gossip.State("sport", nil) == nil {
		t.Error("a topic that nobody keeps was stated")
	}
}

// What a member signed for the directory is no statement under another topic.
func TestAStatementCountsUnderItsOwnTopic(t *testing.T) {
	virtual.Test(t, testAStatementCountsUnderItsOwnTopic)
}

func testAStatementCountsUnderItsOwnTopic(t *testing.T) {
	all := ports(t, "SOE", "ANT")
	keeping(t, all[0], federation.SignStatement(federation.Statement{Owner: "ANT", Version: 1, Body: []byte("rain")}, all[1].sign))
	if got := all[0].gossip.Statements("weather"); len(got) > 0 {
		t.Errorf("it keeps %v", got)
	}
}

func FuzzWay(f *testing.F) {
	f.Add([]byte("\x01\x05\x02\x03SOE\x03ANT"))
	f.Fuzz(func(t *testing.T, b []byte) {
		w, err := federation.ParseWay(b)
		for _, code := range w.Relays {
			if err != nil || link.CheckID(code) != nil {
				t.Errorf("%x names the carrier %q: %v", b, code, err)
			}
		}
	})
}

// A member that the owner does not reach hears from the others that there is news, and fetches it.
func TestANoticeBringsAStatement(t *testing.T) { virtual.Test(t, testANoticeBringsAStatement) }

func testANoticeBringsAStatement(t *testing.T) {
	all := ports(t, "SOE", "ANT", "GAU")
	rare := shipped
	rare.PushPull = time.Hour // and so are comparisons
	for _, n := range all {
		c := n.config()
		c.Timing, c.Statements = &rare, map[string][]federation.Statement{"weather": nil}
		if n.id == "SOE" { // it would tell all itself
			c.Statements = nil
		}
		n.open(t, c)
		if err := n.gossip.State(federation.WayTopic, []byte("\x01\x00\x00")); err != nil {
			t.Fatal(err)
		}
	}
	all.allSee(t)
	for version := range uint64(3) { // the first may come with the comparison after the start
		body := strings.Repeat("rain", 100+int(version))
		all[1].gossip.Pass("weather", federation.Statement{Owner: "SOE", Version: version + 1, Body: []byte(body)}, all[0].sign)
		wait.For(t, "GAU to have it from ANT", func() bool { return all[2].hasStatement("SOE", body) })
	}
}

// A node that lost its disk and got a new key does not know how high its former life counted.
func TestWhatAFormerKeySignedOutranksNothing(t *testing.T) {
	virtual.Test(t, testWhatAFormerKeySignedOutranksNothing)
}

func testWhatAFormerKeySignedOutranksNothing(t *testing.T) {
	all := ports(t, "SOE", "ANT")
	var key atomic.Value
	key.Store("SOE")
	c := all[1].config()
	c.Statements = map[string][]federation.Statement{"weather": nil}
	c.Verify = func(id string, msg, sig []byte) bool { return id == "SOE" && verify(key.Load().(string), msg, sig) }
	all[1].open(t, c)
	all[1].gossip.Pass("weather", federation.Statement{Owner: "SOE", Version: 1 << 62, Body: []byte("rain")}, all[0].sign)
	all[1].gossip.Pass("weather", federation.Statement{Owner: "SOE", Version: 5, Body: []byte("snow")}, all[0].sign)
	if !all[1].hasStatement("SOE", "rain") {
		t.Fatal("an older statement counts")
	}
	key.Store("new")
	all[1].gossip.Pass("weather", federation.Statement{Owner: "SOE", Version: 5, Body: []byte("sun")}, (&node{key: keyOf("new")}).sign)
	if !all[1].hasStatement("SOE", "sun") {
		t.Error("the statement of the former key stays")
	}
}

// A node that is new or was away learns much that all others have.
func TestOldNewsIsNotAllPassedOn(t *testing.T) { virtual.Test(t, testOldNewsIsNotAllPassedOn) }

func testOldNewsIsNotAllPassedOn(t *testing.T) {
	all := ports(t, "SOE", "ANT")
	c := all[0].config()
	c.Statements = map[string][]federation.Statement{}
	for i := range 200 {
		c.Statements[fmt.Sprint("topic ", i)] = nil
	}
	all[0].open(t, c)
	for topic := range c.Statements {
		all[0].gossip.Pass(topic, federation.Statement{Owner: "ANT", Version: 1}, all[1].sign)
	}
	if n := all[0].gossip.Rumours(); n != 64 {
		t.Errorf("%d rumours wait", n)
	}
}

func TestAFoundersStatementFromAnotherFederationIsVoid(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		all := ports(t, "SOE", "ANT", "GAU")
		keeping(t, all[2])
		if err := all[2].gossip.State("weather", []byte("rain")); err != nil {
			t.Fatal(err)
		}
		founding := time.Now().Add(time.Hour) // so the clock of SOE is behind
		for _, n := range all[:2] {
			c := n.config()
			c.Statements = map[string][]federation.Statement{"weather": all[2].gossip.Statements("weather")}
			c.Founded = func(string) time.Time { return founding }
			n.open(t, c)
		}
		if err := all[0].gossip.State("weather", []byte("sun")); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the new statement", func() bool { return all[1].hasStatement("SOE", "sun") })
		if all[1].hasStatement("GAU", "rain") {
			t.Error("a statement from before the founding counts")
		}
	})
}

func TestARelayThatStaysOnIsAskedFirst(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		all := ports(t, "SOE", "ANT", "GAU")
		for _, n := range all {
			keeping(t, n)
		}
		all.allSee(t)
		for _, want := range [][]string{{"ANT", "GAU"}, {"GAU", "ANT"}} {
			for _, n := range all[1:] {
				if err := n.gossip.PublishReachability(federation.Reachability{Carries: true, PartTime: n.id == want[1]}); err != nil {
					t.Fatal(err)
				}
			}
			wait.For(t, want[0]+" to come first", func() bool { return slices.Equal(all[0].gossip.Relays(), want) })
		}
	})
}
