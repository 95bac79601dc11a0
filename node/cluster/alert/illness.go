package alert

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// A Ward is something that a person watches: a balai, the line of this node, the ledger.
type Ward struct {
	Key        string // stays the same across restarts
	Name       domain.Label
	Ill, Known bool   // nothing is said of one whose state is not known
	HandedOut  bool   // it is no illness: the copy of this balai was handed out. That is told once, while Ill is set
	Repeated   bool   // it has repeated short outages. That is also told once
	DiskFills  bool   // its disk will be full. That is also told once
	Release    string // a version that its node will install with nobody present. That is also told once
	Cause      string // in English; may be empty

	Since       time.Time // in the zone of this balai
	Step, Phone string    // what to do first, in English, and whom to phone; may be empty

	Incident health.HealthIncident // in which its fault is also that of other balai; zero: none
}

// WardsOf returns the wards for the alarm of one watched thing.
func WardsOf(key string, name domain.Label, a health.Alarm) []Ward {
	wards := []Ward{{Key: key, Name: name, Ill: a.Ill, Known: a.Known, Cause: a.Cause.Words(), Since: a.Since, Step: a.Cause.FirstStep()}}
	if a.Repeated != "" {
		wards = append(wards, Ward{Key: "outages of " + key, Name: name, Ill: true, Known: true, Repeated: true, Cause: a.Repeated.Words()})
	}
	return wards
}

func (w Ward) withCause(l domain.Language) mention {
	return mention{names: []string{w.Name.In(l)}, note: l.Words(w.Cause)}
}

// details are the paragraph of a mail about w.
func (w Ward) details(l domain.Language) string {
	lines := []string{w.Name.In(l)}
	add := func(label domain.Label, text string) {
		if text != "" {
			lines = append(lines, label.In(l)+": "+text)
		}
	}
	if !w.Since.IsZero() {
		add(domain.Label{ID: "Sejak", EN: "Since"}, w.Since.Format("02-01-2006 15.04 MST"))
	}
	add(domain.Label{ID: "Kemungkinan penyebab", EN: "Likely cause"}, l.Words(w.Cause))
	add(domain.Label{ID: "Langkah pertama", EN: "First step"}, l.Words(w.Step))
	add(domain.Label{ID: "Telepon petugas piket", EN: "Phone the person on duty"}, w.Phone)
	return strings.Join(lines, "\n")
}

// namesMost is how many wards a message names; a gateway may take only a short text.
const namesMost = 5

var (
	illWords    = domain.Label{ID: "gangguan kritis pada %s", EN: "a critical fault at %s"}
	wellWords   = domain.Label{ID: "%s sudah pulih", EN: "well again: %s"}
	wasIllWords = domain.Label{ID: "%s sempat terganggu dan sudah pulih", EN: "had a critical fault, and is well again: %s"}
	handedWords = domain.Label{ID: "salinan %s diserahkan untuk pemulihan", EN: "handed out for a restore: the copy of %s"}
	repeatWords = domain.Label{
		ID: "gangguan singkat berulang pada %s, selanjutnya hanya dilaporkan bila lebih dari 2 jam",
		EN: "repeated short outages at %s, from now on reported only after 2 hours",
	}
	diskWords  = domain.Label{ID: "disk %s akan penuh", EN: "the disk will be full at %s"}
	nightWords = domain.Label{
		ID: "versi baru akan dipasang sendiri di %s, paling cepat dua hari lagi",
		EN: "a new version will be installed by itself at %s, in two days at the earliest",
	}
	othersWords = domain.Label{ID: " dan %d lainnya", EN: " and %d more"}
)

// tellOfIllness sends p one message about all wards that have fallen ill or become well since p was last told.
// If an illness ended before its message could leave, as that of this node's own line does, one message says both.
func (s *Sender) tellOfIllness(ctx context.Context, p access.AlertRecipient, r *record) error {
	var wards []Ward
	if s.cfg.WatchedBalai != nil {
		var err error
		if wards, err = s.cfg.WatchedBalai(p.Actor); err != nil {
			return err
		}
	}
	s.tellOfWards(ctx, p, r, wards)
	return nil
}

func (s *Sender) tellOfWards(ctx context.Context, p access.AlertRecipient, r *record, wards []Ward) {
	var details []string
	var fallen []Ward
	ifTold, ifNot, news := map[string]bool{}, map[string]bool{}, map[domain.Label][]mention{}
	for _, w := range wards {
		told, wasIll := r.Ill[w.Key]
		name := mention{names: []string{w.Name.In(p.Language)}}
		switch {
		case !wasIll && !(w.Known && w.Ill):
			continue
		case !w.Known || w.Ill && told:
			ifTold[w.Key] = told
		case w.HandedOut:
			ifTold[w.Key], news[handedWords] = true, append(news[handedWords], name)
		case w.Repeated:
			ifTold[w.Key], news[repeatWords] = true, append(news[repeatWords], w.withCause(p.Language))
		case w.DiskFills:
			ifTold[w.Key], news[diskWords] = true, append(news[diskWords], name)
			details = append(details, w.details(p.Language))
		case w.Release != "":
			name.note = w.Release
			ifTold[w.Key], news[nightWords] = true, append(news[nightWords], name)
			details = append(details, w.details(p.Language))
		case w.Ill:
			ifTold[w.Key], fallen = true, append(fallen, w)
		case told:
			news[wellWords] = append(news[wellWords], name)
		default:
			news[wasIllWords] = append(news[wasIllWords], w.withCause(p.Language))
		}
		ifNot[w.Key] = told
	}
	for _, group := range byIncident(fallen) {
		name, paragraph := describeIll(group, p.Language)
		news[illWords], details = append(news[illWords], name), append(details, paragraph)
	}
	slices.Sort(details) // the same text at each try
	now := ifNot
	if len(news) == 0 {
		s.stopTrying(p.Actor.User)
	} else if text := illnessWords(news, p.Language); s.try(ctx, p, r.To, domain.Label{ID: text, EN: text}, details...) {
		now, r.IllAt = ifTold, s.cfg.Clock() // a message always changes what was told
	}
	if !maps.Equal(now, r.Ill) {
		r.Ill = now
		s.told[p.Actor.User], s.unsaved = *r, true
	}
}

func illnessWords(news map[domain.Label][]mention, l domain.Language) string {
	var parts []string
	for _, words := range []domain.Label{illWords, repeatWords, wellWords, wasIllWords, handedWords, diskWords, nightWords} {
		if list := listOf(news[words], l); list != "" {
			parts = append(parts, fmt.Sprintf(words.In(l), list))
		}
	}
	return "SERASI: " + strings.Join(parts, "; ")
}
