package search

import (
	"cmp"
	"maps"
	"slices"
)

// A neighbour is a sound of the dictionary that may be meant by another.
type neighbour struct {
	key      keyID
	likeness float32
	far      bool // two errors away
}

// A neighbourhood is all neighbours of one sound. It is not changed once the dictionary has it.
type neighbourhood struct {
	of    keyID
	known keyID       // how many sounds the dictionary had; it only ever grows
	list  []neighbour // the most similar first, then by key
}

// keptNeighbourhoods is how many the dictionary remembers. Most people bear one of a few thousand words.
const keptNeighbourhoods = 1 << 13

func byLikeness(a, b neighbour) int {
	if a.likeness != b.likeness {
		return cmp.Compare(b.likeness, a.likeness)
	}
	return cmp.Compare(a.key, b.key)
}

// neighbours returns the sounds that key may be with typing errors. The caller must not change the
// list. Only answers about sounds of the dictionary are remembered, never what somebody typed.
func (d *dictionary) neighbours(key string) []neighbour {
	id, entered := d.keyOf[key]
	slot, n := &d.recent[id%keptNeighbourhoods], neighbourhood{of: id}
	if old := slot.Load(); entered && old != nil && old.of == id {
		if n = *old; int(n.known) == len(d.keys) {
			return n.list
		}
	}
	var fresh []neighbour
	d.sized.near(key, errorsIn(key), n.known, func(id keyID, text []byte, edits int) {
		fresh = append(fresh, neighbour{id, likenessOf(key, text, edits), edits > 1})
	})
	if len(fresh) > 0 {
		n.list = slices.Concat(n.list, fresh)
		slices.SortFunc(n.list, byLikeness)
	}
	if n.known = keyID(len(d.keys)); entered {
		slot.Store(&n)
	}
	return n.list
}

// withSlips returns sounds together with those of the words that are few typing errors from text as
// it is written. One slip can change much of a sound: Dewi and Deiw, Iwan and Iwn.
func (d *dictionary) withSlips(text string, errors int, sounds []neighbour) []neighbour {
	found := make(map[keyID]neighbour, len(sounds))
	for _, n := range sounds {
		found[n.key] = n
	}
	d.spelt.near(text, errors, 0, func(id keyID, word []byte, edits int) {
		if like := min(likenessOf(text, word, edits), oneSlipWritten); like > found[id].likeness {
			found[id] = neighbour{id, like, edits > 1}
		}
	})
	return slices.SortedFunc(maps.Values(found), byLikeness)
}
