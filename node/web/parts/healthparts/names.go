package healthparts

import (
	"serasi/node/cluster/health"
	"serasi/node/web"
)

// CheckupFor returns c in the visitor's language, with names for the codes of balai.
func CheckupFor(v *web.PageRequest, c health.Checkup) health.Checkup {
	c = c.In(v.Lang) // it copies the lists
	c.Title = v.WithBalaiNames(c.Title)
	nameInFindings(v, c.Findings)
	nameInFindings(v, c.Reminders)
	nameInReadiness(v, c.Readiness)
	return c
}

// WatchFor is CheckupFor for the health of all balai.
func WatchFor(v *web.PageRequest, w health.ClusterHealth) health.ClusterHealth {
	w = w.In(v.Lang)
	w.Title = v.WithBalaiNames(w.Title)
	nameInFindings(v, w.Federation)
	nameInReadiness(v, w.Readiness)
	for i, x := range w.Incidents {
		w.Incidents[i].Title, w.Incidents[i].Step = v.WithBalaiNames(x.Title), v.WithBalaiNames(x.Step)
		for j, words := range x.Shared {
			x.Shared[j] = v.WithBalaiNames(words)
		}
	}
	for _, b := range w.Balais {
		nameInFindings(v, b.Findings)
	}
	return w
}

func nameInFindings(v *web.PageRequest, all []health.Finding) {
	for i := range all {
		for _, text := range []*string{&all[i].Title, &all[i].Impact, &all[i].Evidence, &all[i].Step} {
			*text = v.WithBalaiNames(*text)
		}
	}
}

func nameInReadiness(v *web.PageRequest, items []health.ReadinessItem) {
	for i, item := range items {
		items[i].Evidence = v.WithBalaiNames(item.Evidence)
	}
}
