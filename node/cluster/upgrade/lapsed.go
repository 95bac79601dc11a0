package upgrade

import (
	"os"
	"slices"

	"serasi/node/platform/durable"
)

// lastSignedFile holds the manifest of the last signed release. Signatures end with the officers' sitting, and the
// list then forgets the release. The node keeps its packages, so that the next officers only have to sign it.
const lastSignedFile = "last-signed"

// loadLastSigned returns a zero entry if the file is missing or unreadable.
func (s shelf) loadLastSigned() entry {
	text, _ := os.ReadFile(s.path(lastSignedFile))
	m, err := ParseManifest(string(text))
	if err != nil {
		return entry{}
	}
	return entry{Text: string(text), Manifest: m}
}

// rememberSigned follows a list that has just been saved. A release without signatures is forgotten once it
// is withdrawn, or an officer has turned to a later one. The caller holds mu.
func (s *Service) rememberSigned(l list) error {
	current, signed := l.current()
	outdated := slices.ContainsFunc(l, func(e entry) bool {
		return e.Made.After(s.lastSigned.Made) || e.Text == s.lastSigned.Text && e.state == Withdrawn
	})
	if current.Text == s.lastSigned.Text || !signed && !outdated {
		return nil
	}
	if err := durable.WriteFile(s.shelf.path(lastSignedFile), []byte(current.Text), 0o600); err != nil {
		return err
	}
	s.lastSigned = current
	return nil
}

// withLapsed adds the last signed release to a list that has forgotten it, without signatures. The caller holds mu.
func (s *Service) withLapsed(l list) list {
	last := s.lastSigned
	if last.Text == "" || slices.ContainsFunc(l, func(e entry) bool { return e.Text == last.Text }) {
		return l
	}
	all := slices.Concat(l, list{{Text: last.Text, Manifest: last.Manifest, state: Gathering}})
	slices.SortStableFunc(all, func(a, b entry) int { return b.Made.Compare(a.Made) })
	return all
}
