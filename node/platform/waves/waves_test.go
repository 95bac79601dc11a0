package waves_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/platform/waves"
)

func TestWavesGrowWhileAnswersAreQuickAndShrinkOtherwise(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var sender waves.Sender
		var sizes []int
		send := func(takes time.Duration, isAnswered bool) {
			sizes = append(sizes, sender.Size())
			began := time.Now()
			sender.Send(sender.Size(), func(int) bool {
				<-time.After(takes)
				return isAnswered
			})
			if took := time.Since(began); took != takes {
				t.Errorf("a wave of messages that take %v each took %v", takes, took)
			}
		}
		for range 5 {
			send(300*time.Millisecond, true)
		}
		send(5*time.Second, true)
		send(time.Millisecond, false)
		send(5*time.Second, true)
		send(5*time.Second, true)
		if want := []int{1, 4, 16, 32, 32, 32, 8, 1, 1}; !slices.Equal(sizes, want) {
			t.Errorf("the waves had %v messages, want %v", sizes, want)
		}
	})
}
