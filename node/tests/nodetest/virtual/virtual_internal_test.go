package virtual

import (
	"net/http"
	"testing"
	"time"

	"serasi/node/tests/nodetest/wait"
)

func TestATestBeginsThisMorningOnItsOwnNetwork(t *testing.T) {
	if wait.Virtual() || Network(t) != nil {
		t.Error("the wall clock passes for virtual")
	}
	today := time.Now()
	Test(t, func(t *testing.T) {
		if time.Now().UTC().Format(time.TimeOnly) != "02:00:00" || time.Since(today).Abs() > 24*time.Hour {
			t.Errorf("it begins at %v", time.Now())
		}
		slow := Serve(t, http.HandlerFunc(func(http.ResponseWriter, *http.Request) { Sleep(time.Hour) }))
		if _, err := Client(t).Get(slow); err != nil {
			t.Error(err)
		}
	})
}
