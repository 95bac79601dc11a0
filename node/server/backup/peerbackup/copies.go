package peerbackup

import (
	"crypto/ed25519"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
)

// A keptCopy is what one backup peer has shown to a restore.
type keptCopy struct {
	links []link     // that the balai has signed
	top   generation // reaches furthest
	whole generation // of which the backup peer says that it has all rows; may be zero
}

func (f *Fetch) copyOf(from *Source, signed [][]byte, keys []ed25519.PublicKey) (c keptCopy, found bool) {
	for _, b := range signed {
		if l, err := genuineLink(b, f.balai, keys); err == nil {
			c.links = append(c.links, l)
		} else {
			from.False = true
		}
	}
	c.links = f.withoutTakeovers(from, c.links)
	all := generationsOf(c.links)
	if len(all) == 0 {
		return c, false
	}
	c.top = all[0]
	if claimed := f.holdings[from.Balai].Whole; claimed != nil {
		c.whole = all[max(0, slices.IndexFunc(all, func(g generation) bool { return g.last().name == nameOf(claimed) }))]
		from.Until = c.whole.last().made()
	}
	return c, true
}

// covers reports whether c has grown from all that other has.
func (c keptCopy) covers(other keptCopy) bool {
	return c.top.chain().includes(other.top.last().position(), func(chain, n uint64) (name, bool) {
		i := slices.IndexFunc(c.links, func(l link) bool { return !l.Base && l.Chain == chain && l.N == n })
		if i < 0 {
			return name{}, false
		}
		return c.links[i].name, true
	})
}

// doubt says why a person must choose the backup peer: one that may have more is silent, or a node has gone
// on from an older state, and each backup peer has work that the other lacks.
func (f *Fetch) doubt() error {
	var whole []domain.BalaiCode
	for _, code := range slices.Sorted(maps.Keys(f.copies)) {
		if !f.sources[code].Until.IsZero() {
			whole = append(whole, code)
		}
	}
	slices.SortStableFunc(whole, func(a, b domain.BalaiCode) int { return f.copies[b].whole.compare(f.copies[a].whole) })
	if f.chosen != "" || len(whole) == 0 {
		return nil
	}
	best := whole[0]
	if err := f.doubtKeys(best, whole); err != nil {
		return err
	}
	for _, code := range slices.Sorted(maps.Keys(f.sources)) {
		other, has := f.copies[code]
		switch {
		case f.sources[code].Silent:
			return domain.Unavailable.Because(
				"%s has the work until %s, but %s does not answer and may have more: repeat the same command when it is on, or go on without it by adding --from %s",
				best, minute(f.sources[best].Until), code, best)
		case has && !f.copies[best].covers(other) && !other.covers(f.copies[best]):
			return domain.Conflict.Because(
				"each backup peer has work that the other lacks, %s until %s and %s until %s, because a node went on from an older state: ask the head which is to count, and repeat the command with --from and that backup peer",
				best, minute(f.sources[best].Until), code, minute(other.top.last().made()))
		}
	}
	return nil
}

// minute is in the zone of the machine: that of the balai lies in what is still sealed.
func minute(t time.Time) string { return t.Local().Format("2006-01-02 15:04 MST") }

// usable returns the links to restore from, and the ends of the copies that the choice of a backup peer gives up.
func (f *Fetch) usable() (links []link, givenUp []position) {
	chosen, found := f.copies[f.chosen]
	if f.chosen != "" && !found {
		return nil, nil
	}
	seen := map[name]bool{}
	for _, code := range slices.Sorted(maps.Keys(f.copies)) {
		c := f.copies[code]
		if found && !chosen.covers(c) {
			f.sources[code].GivenUp, f.sources[code].GivenUpUntil = true, c.top.last().made()
			givenUp = append(givenUp, c.top.last().position())
			if c.whole.base.signed != nil {
				givenUp = append(givenUp, c.whole.last().position())
			}
			continue
		}
		for _, l := range c.links {
			if !seen[l.name] {
				links, seen[l.name] = append(links, l), true
			}
		}
	}
	return links, slices.Compact(givenUp)
}

// judge notes who had less than what was restored, and who could not give what it claimed.
func (f *Fetch) judge(best generation) {
	for code, source := range f.sources {
		whole := f.copies[code].whole
		switch {
		case source.Silent || source.GivenUp || whole.last().position() == best.last().position():
		case whole.compare(best) > 0:
			source.False = true
		default:
			source.Short = true
		}
	}
}

// areWithin reports whether a store that stood at was has all that the backup peers who answer have whole.
func (f *Fetch) areWithin(was chain) bool {
	for _, c := range f.copies {
		if c.whole.base.signed != nil && !was.includes(c.whole.last().position(), nil) {
			return false
		}
	}
	return true
}
