package apigateway

import (
	"bytes"
	"context"
	"io"
	"os"
	"testing"
	"time"
)

func TestARelayedCallOfFormat1IsRead(t *testing.T) {
	golden, err := os.ReadFile("testdata/relay-1")
	if err != nil {
		t.Fatal(err)
	}
	r, counter, err := readRelayed(t.Context(), bytes.NewReader(golden))
	if err != nil {
		t.Fatal(err)
	}
	body, _ := io.ReadAll(r.Body)
	if counter != "M00004" || r.Method != "POST" || r.URL.Path != "/partner/v1/referrals" || r.URL.RawQuery != "limit=1" || string(body) != `{"number":"1"}` {
		t.Errorf("%s: %s %s %s", counter, r.Method, r.URL, body)
	}
}

func FuzzRelayed(f *testing.F) {
	golden, _ := os.ReadFile("testdata/relay-1")
	f.Add(golden)
	f.Add(bytes.Replace(golden, []byte("limit=1"), []byte("balai=GWA"), 1))
	f.Add([]byte(`{"status":429,"retry":"1","body":{"code":"too many"}}`))
	f.Fuzz(func(t *testing.T, data []byte) {
		if r, _, err := readRelayed(context.Background(), bytes.NewReader(data)); err == nil && (r.URL.Host != "" || r.URL.Query().Has(BalaiParam)) {
			t.Errorf("a call that would go further: %s", r.URL)
		}
		if a, understood := readRelayAnswer(data); understood && (a.Status < 200 || a.Status > 599 || len(a.Header) > 1) {
			t.Errorf("another balai makes this one answer %+v", a)
		}
	})
}

func TestTheLimitsComeBack(t *testing.T) {
	var l limiter
	now := time.Unix(1e9, 0)
	allowed := func() (n int) {
		for l.allow("one", writeRate, now) {
			n++
		}
		return n
	}
	for _, step := range []struct {
		after time.Duration
		want  int
	}{{0, 100}, {time.Second, 10}, {time.Hour, 100}, {-24 * time.Hour, 100}} {
		if now = now.Add(step.after); allowed() != step.want {
			t.Errorf("after %s not %d calls", step.after, step.want)
		}
	}
	release, second := l.holdLarge("one"), l.holdLarge("one")
	if second == nil || l.holdLarge("one") != nil || l.holdLarge("two") == nil {
		t.Error("one program must get half the room for large bodies")
	}
	if release(); l.holdLarge("one") == nil {
		t.Error("the room does not come back")
	}
}
