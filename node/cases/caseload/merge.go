package caseload

import (
	"errors"
	"fmt"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
)

// merger adds what came from another balai into the rows of a case. Whoever only knows an id of ours
// cannot overwrite a row with it.
type merger struct {
	*caseTx
	from  domain.BalaiCode
	blobs map[domain.DocumentID]string
	added bool

	lostOwnRows bool // this node was restored lately

	newFile domain.HandoffID // the referral whose file is merged into an earlier copy
}

// ownRowsReturnFor is how long after a restore other balai are believed that a row was written here.
const ownRowsReturnFor = 90 * 24 * time.Hour

func newMerger(f *caseTx, from domain.BalaiCode, blobs map[domain.DocumentID]string) (*merger, error) {
	restored, err := access.CameBackAt(f.tx)
	f.sentBack = nil
	return &merger{caseTx: f, from: from, blobs: blobs, lostOwnRows: restored.Add(ownRowsReturnFor).After(f.now)}, err
}

// origin is the balai a row was written at. Unless a restore has lost it, a row that claims to be ours and
// is not here was written by whoever sent it, as far as we know.
func (m *merger) origin(said domain.BalaiCode) domain.BalaiCode {
	if said == m.cfg.Balai && !m.lostOwnRows {
		return m.from
	}
	return said
}

// noteSentBack remembers a row that claims to be ours. If a retraction has removed it here, origin stores it as the
// sender's, and it must not stay as that balai's work.
func (m *merger) noteSentBack(t table.Name, id string, said domain.BalaiCode) {
	if said != m.cfg.Balai {
		return
	}
	if m.sentBack == nil {
		m.sentBack = map[revocation.RowRef]bool{}
	}
	m.sentBack[revocation.RefOf(t, id)] = true
}

// addIfMissing adds a row unless its id is taken.
func (m *merger) addIfMissing[T any](t stored.Table[T], id string, v T) error {
	if found, err := stored.Has(m.tx, t.Name, m.c.ID, id); err != nil || found {
		return err
	}
	m.added = true
	return put(m.tx, t, m.c.ID, id, v)
}

func (m *merger) notes(list []domain.Note) error {
	for _, n := range list {
		if err := m.correctionFromWords(&n, list); err != nil {
			return err
		}
		m.noteSentBack(table.Notes, string(n.ID), n.Balai)
		n.Case, n.Balai, n.Went, n.Corrected = m.c.ID, m.origin(n.Balai), "", ""
		if err := m.addIfMissing(domain.NotesTable, string(n.ID), n); err != nil {
			return err
		}
	}
	return nil
}

func (m *merger) documents(list []domain.Document) error {
	for _, d := range list {
		if err := m.document(d); err != nil {
			return err
		}
	}
	return nil
}

func (m *merger) steps(list []domain.HistoryEntry) error {
	for _, s := range list {
		s.Case, s.Balai = m.c.ID, m.origin(s.Balai)
		if err := m.addIfMissing(domain.StepsTable, s.ID, s); err != nil {
			return err
		}
	}
	return nil
}

// letters adds the letters that came with a case, to be read here and changed by
// nobody: their seal says whose they are. One that claims to be ours and that
// our register does not have is not ours.
func (m *merger) letters(list []letter.Letter) error {
	for _, l := range list {
		found, err := stored.Has(m.tx, table.LetterCards, domain.NodeOwner, l.ID)
		if err != nil {
			return err
		}
		if found || l.Balai == m.cfg.Balai {
			continue
		}
		l.Case = m.c.ID
		if err := m.addIfMissing(letter.LettersTable, string(l.ID), l); err != nil {
			return err
		}
		shelved := letter.CardRow{Filing: l.Filing(), Owner: string(m.c.ID)}
		if err := letter.LetterCardsTable.Put(m.tx, domain.NodeOwner, l.ID, shelved); err != nil {
			return fmt.Errorf("write the card of letter %s: %w", l.ID, err)
		}
	}
	return nil
}

// bundle merges the rows of a bundle and its person.
func (m *merger) bundle(b Bundle, fresh bool) error {
	if err := m.person(b.Person, fresh); err != nil {
		return err
	}
	for _, part := range []func() error{
		func() error { return m.notes(b.Notes) },
		func() error { return m.documents(b.Documents) },
		func() error { return m.consents(b.Consents) },
		func() error { return m.steps(b.ownSteps()) },
		func() error { return m.filled(b.Filled) },
		func() error { return m.care(b.Care) },
		func() error { return m.letters(b.Letters) },
		func() error { return m.retractions(b.Retractions) },
	} {
		if err := part(); err != nil {
			return err
		}
	}
	return nil
}

// person finds who the bundle is about: the person of the case that comes
// back, one who travelled before, or somebody new.
func (m *merger) person(theirs domain.Person, fresh bool) error {
	claims := clearedCopy(theirs.Claims, func(c *domain.IdentityDetail) { c.Balai = m.origin(c.Balai) })
	if fresh { // all that came is its file, whatever another episode here has or hides
		own := m.newPerson(theirs.ID, claims)
		own.Unborn, m.added = theirs.Unborn, true
		earlier, err := m.traveller(theirs.ID)
		if err != nil {
			return err
		}
		if err := m.putEpisode(own, earlier); err != nil {
			return err
		}
		return m.indexForTravel(m.tx, m.c)
	}
	all, err := m.episodes()
	// What left with the case and lies under another episode stays there: that may be secret by now.
	if claims = all.PersonWithSecrets().Lacks(claims); err != nil || len(claims) == 0 {
		return err
	}
	m.added = true
	if err := m.addClaims(claims); err != nil {
		return err
	}
	return m.indexForTravel(m.tx, m.c)
}

// traveller returns the episodes of the person here who left or came under an id before.
func (m *merger) traveller(id domain.PersonID) (domain.Episodes, error) {
	var at domain.CaseID
	if found, err := travellersTable.Get(m.tx, domain.NodeOwner, id, &at); err != nil || !found {
		return nil, err
	}
	tx := domain.UnguardedTx(m.tx)
	c, err := domain.CaseOf(tx, at)
	if errors.Is(err, domain.NotFound) {
		return nil, nil // erased since
	} else if err != nil {
		return nil, err
	}
	return domain.EpisodesIncludingConfidential(tx, c)
}
