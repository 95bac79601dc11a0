package demo

import (
	"fmt"
	"slices"
	"sync"
	"time"

	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
)

const shownEvents = 8

// An event is a line of "What just happened", in Indonesian and English.
type event struct {
	At   time.Time
	Text [2]string
}

// An eventList keeps the newest events, newest first.
type eventList struct {
	mu   sync.Mutex // guards list
	list []event
}

func bilingual(id, en string, args ...any) [2]string {
	return [2]string{fmt.Sprintf(id, args...), fmt.Sprintf(en, args...)}
}

func (l *eventList) add(at time.Time, text [2]string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.list = slices.Insert(l.list, 0, event{at.In(format.WIB), text})
	slices.SortStableFunc(l.list, func(a, b event) int { return b.At.Compare(a.At) })
	l.list = l.list[:min(len(l.list), shownEvents)]
}

func (l *eventList) addNow(id, en string, args ...any) { l.add(time.Now(), bilingual(id, en, args...)) }

func (l *eventList) newest() []event {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.list)
}

// ledgerTexts are the acts that a visitor cares about. Their arguments are the sender, the receiver and the member.
var ledgerTexts = map[string][2]string{
	"genesis":  {"%[3]s mendirikan federasi", "%[3]s founded the federation"},
	"activate": {"%[3]s bergabung", "%[3]s joined"},
	"offer":    {"%[1]s mengirim rujukan ke %[2]s", "%[1]s sent a referral to %[2]s"},
	"accept":   {"%[2]s menerima rujukan dari %[1]s", "%[2]s accepted a referral from %[1]s"},
	"decline":  {"%[2]s menolak rujukan dari %[1]s", "%[2]s declined a referral from %[1]s"},
	"depart":   {"Seseorang berangkat dari %[1]s ke %[2]s", "Somebody left %[1]s for %[2]s"},
	"receive":  {"%[2]s mengambil alih kasus dari %[1]s", "%[2]s took a case over from %[1]s"},
}

func (l *eventList) addFromLedger(e client.Event) {
	text, isShown := ledgerTexts[e.Act]
	if !isShown {
		return
	}
	member := format.Either(e.Act == "genesis", e.Actor, e.Subject)
	l.add(e.Time, bilingual(text[0]+" (peristiwa %[4]d).", text[1]+" (event %[4]d).", townOf(e.From), townOf(e.To), townOf(member), e.Index))
}
