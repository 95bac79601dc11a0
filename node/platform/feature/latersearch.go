package feature

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
)

// A LaterSearch is the part of an erasure that has to be repeated after a repair of the database, because the repair may
// bring back rows that the erasure could not read. It holds only ids. The person's names are in her IdentityHashes.
type LaterSearch struct {
	Cases   []domain.CaseID `json:"cases,omitempty"`
	Numbers []string        `json:"numbers,omitempty"`
	Links   []string        `json:"links,omitempty"`
	Handles []string        `json:"handles,omitempty"` // those links that a new case gets again if the person returns
	Keys    []string        `json:"keys,omitempty"`    // owners to destroy, which is impossible while an owner is lost

	Approved []string `json:"approved,omitempty"` // ids of traces that are to be erased
	Others   []string `json:"others,omitempty"`   // ids of traces that are known to be about somebody else
	// Day is that of the erasure. A later row with her name or NIK is about a new visit, or about a namesake.
	Day domain.Day `json:"day,omitempty"`
}

// IdentityHashes recognise the names and NIKs of an erased person. Whoever reads them can test a guess, so they must be
// destroyed after the LaterSearch.
type IdentityHashes struct {
	Key   []byte     `json:"key"`
	Names [][]string `json:"names,omitempty"` // word by word, so that a name is also found inside a text
	NIKs  []string   `json:"niks,omitempty"`
}

// anyBirth matches each date of birth. The erased person's is not kept, so no date may rule a row out, and neither may the
// NIK of a row that has a date: see Who.Is.
const anyBirth = "0000..9999"

func hashIdentity(w Who) IdentityHashes {
	h := IdentityHashes{Key: []byte(rand.Text())}
	for _, name := range folded(w.Names, plain) {
		h.Names = append(h.Names, folded(strings.Fields(name), h.hash))
	}
	h.NIKs = folded(folded(w.NIKs, wholeNIK), h.hash)
	return h
}

func (h IdentityHashes) hash(word string) string {
	mac := hmac.New(sha256.New, h.Key)
	mac.Write([]byte(word))
	return hex.EncodeToString(mac.Sum(nil))
}

// IsEmpty reports whether there is nothing to recognise.
func (h IdentityHashes) IsEmpty() bool { return len(h.Names)+len(h.NIKs) == 0 }

func (h IdentityHashes) hasWord(word string) bool {
	sum := h.hash(word)
	return slices.Contains(h.NIKs, sum) || slices.ContainsFunc(h.Names, func(name []string) bool { return slices.Contains(name, sum) })
}

// recognise returns, in memory only, those of the person's names and NIKs whose words stand in the searched tables.
// No other could match a row, so the usual search can go on from there.
func (l TableHookList) recognise(tx domain.Tx, h IdentityHashes) (w Who, err error) {
	if h.IsEmpty() {
		return w, nil
	}
	tried, wordOf := map[string]bool{}, map[string]string{}
	err = l.eachRow(tx, func(f find) {
		words := strings.Fields(plain(strings.Join(f.Names, " ") + " " + f.Text))
		for _, word := range append(words, folded(f.NIKs, wholeNIK)...) {
			if !tried[word] && h.hasWord(word) {
				wordOf[h.hash(word)] = word
			}
			tried[word] = true
		}
	})
	lookUp := func(sum string) string { return wordOf[sum] }
	for _, name := range h.Names {
		if words := folded(name, lookUp); len(words) == len(name) {
			w.Names = append(w.Names, strings.Join(words, " "))
		}
	}
	w.NIKs = folded(h.NIKs, lookUp)
	return w, err
}

// SkippingDamage returns hooks that take rows which the database has lost for absent ones. Whoever erases with them must
// store a LaterSearch first.
func (l TableHookList) SkippingDamage() TableHookList {
	skipping := slices.Clone(l)
	for i, k := range l {
		if k.Search != nil {
			skipping[i].Search = func(tx domain.Tx, see func(Row)) error { return IgnoreDamage(k.Search(tx, see)) }
		}
		if k.Erase != nil {
			skipping[i].Erase = func(ctx context.Context, erased Who, rows []Row) error {
				return IgnoreDamage(k.Erase(ctx, erased, rows))
			}
		}
	}
	return skipping
}

// IgnoreDamage returns nil for an error that comes from a damaged database.
func IgnoreDamage(err error) error {
	if errors.Is(err, rowcache.ErrDamaged) {
		return nil
	}
	return err
}

// Prepare completes s from what can be read now, and returns the hashes of the person of its cases. Call it before
// anything is erased.
func (l TableHookList) Prepare(tx domain.Tx, s *LaterSearch) (IdentityHashes, error) {
	who, found, err := l.search(tx, s.Cases, s.Links...)
	if err != nil {
		return IdentityHashes{}, err
	}
	s.Numbers, s.Links, s.Handles = who.Numbers, who.Links, who.handles
	for _, f := range found {
		goes := !f.Waits && (f.sure || slices.Contains(s.Approved, l.idOf(f)))
		if goes && f.Key != "" {
			s.Keys = append(s.Keys, f.Key)
		}
	}
	// The date of birth and the NIK tell namesakes apart only now, so the later search is told the result.
	byName := Who{Names: who.Names}
	err = l.eachRow(tx, func(f find) {
		if byName.Is(f.Who) == Namesake && who.Is(f.Who) == Other {
			s.Others = append(s.Others, l.idOf(f))
		}
	})
	return hashIdentity(who), err
}

// EraseLater is Erase for a person whose cases are gone already. It also returns the ids of the traces that it has left,
// which those who erased must judge.
func (l TableHookList) EraseLater(
	ctx context.Context, store domain.Store, s LaterSearch, h IdentityHashes,
) (keys, traces []string, err error) {
	var who Who
	var found []find
	err = store.View(func(tx domain.Tx) (err error) {
		if who, err = l.recognise(tx, h); err != nil {
			return err
		}
		who.Cases, who.Numbers, who.Links, who.Born = s.Cases, s.Numbers, slices.Clone(s.Links), []string{anyBirth}
		who.IsNameWord = h.hasWord
		who, found, err = l.match(tx, who, func(f *find) {
			f.approved = slices.Contains(s.Approved, l.idOf(*f))
			s.hideWhatIsNotHers(f, l.idOf(*f))
		})
		return err
	})
	if err != nil {
		return nil, nil, err
	}
	var due []find
	for _, f := range found {
		switch {
		case !f.Waits && (f.sure || f.approved):
			due = append(due, f)
		case !f.approved:
			traces = append(traces, l.idOf(f))
		}
	}
	keys, err = l.eraseFound(ctx, store, who, due)
	return keys, traces, err
}

// hideWhatIsNotHers keeps the search from a namesake, and from what was written about the person after her erasure.
func (s LaterSearch) hideWhatIsNotHers(f *find, id string) {
	if f.Day > s.Day || slices.Contains(s.Others, id) {
		f.Names, f.NIKs, f.Text, f.Resembles = nil, nil, "", nil
	}
	isOtherCase := func(id domain.CaseID) bool { return id != "" && !slices.Contains(s.Cases, id) }
	if slices.ContainsFunc(f.Cases, isOtherCase) {
		f.Links = slices.DeleteFunc(slices.Clone(f.Links), func(link string) bool { return slices.Contains(s.Handles, link) })
	}
}

// TracesAmong returns those of some traces that still exist.
func (l TableHookList) TracesAmong(tx domain.Tx, ids, spared []string) (list []Trace, err error) {
	err = l.eachRow(tx, func(f find) {
		if slices.Contains(ids, l.idOf(f)) {
			list = append(list, l.traceOf(f, spared))
		}
	})
	return list, err
}
