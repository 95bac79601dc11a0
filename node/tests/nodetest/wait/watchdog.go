package wait

import (
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"time"
)

// watch runs a bubble, which must call entered first. From outside, it looks at the bubble's goroutines at each
// interval. It gives up on a bubble that stands still, so that the other tests go on.
func watch(interval time.Duration, bubble func(entered func())) error {
	names, ended := make(chan string, 1), make(chan any, 1)
	go func() {
		defer func() { ended <- recover() }()
		bubble(func() { names <- ownBubble() })
	}()
	name := <-names
	for last, same := "", 0; ; {
		select {
		case deadlock := <-ended:
			if deadlock != nil {
				return fmt.Errorf("%v\n\n%s", deadlock, strings.Join(stacksOf(name, 0), "\n\n"))
			}
			return nil
		case <-time.After(interval):
		}
		blocked := blockers(stacksOf(name, interval))
		if blocked == "" || blocked != last {
			last, same = blocked, 0
			continue
		}
		same++
		if same == 2 {
			return fmt.Errorf("virtual time stands still, because of these goroutines:\n\n%s", blocked)
		}
	}
}

// header matches "goroutine 7 [select (durable), synctest bubble 3]:".
var header = regexp.MustCompile(`^goroutine \d+ [^\[\n]*\[([^,\]]+)[^\]]*, synctest bubble (\d+)`)

func ownBubble() string {
	stack := make([]byte, 256)
	return header.FindStringSubmatch(string(stack[:runtime.Stack(stack, false)]))[2]
}

// blockers returns the stacks that keep the clock from moving, or nothing if a goroutine is at work.
func blockers(stacks []string) string {
	var found []string
	for _, stack := range stacks {
		state := header.FindStringSubmatch(stack)[1]
		switch {
		case strings.Contains(state, "(durable)"):
		case strings.HasPrefix(state, "sync."), strings.HasPrefix(state, "chan "), state == "select", state == "IO wait":
			found = append(found, stack)
		default:
			return ""
		}
	}
	return strings.Join(found, "\n\n")
}

// dump is shared by all watchdogs, because taking one stops the whole process.
var dump struct {
	sync.Mutex
	taken    time.Time
	buffer   []byte
	byBubble map[string][]string
}

func stacksOf(bubble string, maxAge time.Duration) []string {
	dump.Lock()
	defer dump.Unlock()
	if time.Since(dump.taken) < maxAge {
		return dump.byBubble[bubble]
	}
	size := runtime.Stack(dump.buffer, true)
	for size == len(dump.buffer) {
		dump.buffer = make([]byte, max(2*size, 8<<20))
		size = runtime.Stack(dump.buffer, true)
	}
	dump.taken, dump.byBubble = time.Now(), map[string][]string{}
	for stack := range strings.SplitSeq(string(dump.buffer[:size]), "\n\n") {
		if m := header.FindStringSubmatch(stack); m != nil {
			dump.byBubble[m[2]] = append(dump.byBubble[m[2]], stack)
		}
	}
	return dump.byBubble[bubble]
}
