package ledger

// A Sitting is the time in which FederationState.Head stays the same. A change of the council, a new version and
// a recovery each begin another. An officer's signature that has decided nothing ends with its sitting.
type Sitting struct {
	Head  Hash
	K     uint8
	Began Time // 0 for the founders' sitting

	BySwitch bool // a new version began it, so its officers are those of the sitting before
}

// Sittings returns all sittings, the oldest first. It reads the history. The answer stays the same
// while FederationState.Head and the head for SetBack do.
func (v View) Sittings() (all []Sitting) {
	state, _ := v.Realm()
	lastSetBack := v.lastSetBack()
	var now Sitting
	var setBack Hash
	v.eachCommand([]Act{Genesis, Council, Switch, Recover, SetBack}, func(e Event, c Command) bool {
		if c.Act == SetBack {
			setBack = e.Outcome.Head
			for i := range all {
				all[i].Began = min(all[i].Began, e.Time)
			}
		} else {
			now = now.after(e, c)
			all = append(all, now)
		}
		return now.Head != state.Head || setBack != lastSetBack
	})
	return all
}

// after returns the sitting that an event begins.
func (s Sitting) after(e Event, c Command) Sitting {
	s.Head, s.Began = e.Outcome.Head, e.Time
	s.BySwitch = c.Act == Switch
	switch b := c.Body.(type) {
	case *GenesisBody:
		charter, _ := DecodeCharter(b.Core) // the ledger has accepted it
		s.K, s.Began = charter.K, 0
	case *CouncilBody:
		s.K = b.K
	}
	return s
}
