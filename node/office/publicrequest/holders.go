package publicrequest

import (
	"serasi/node/domain"
	"serasi/node/platform/feature"
)

const (
	wayPassed = "request"        // this balai passed it on
	wayOrigin = "request origin" // it was passed here, and the balai before has kept its copy
)

// shares say which balai have a request from home that became a case here. Its words are the requester's,
// and rest on no consent, so only an erasure concerns them: anything else would tell of the case.
func (s *Service) shares() []feature.Share {
	onlyErasure := []feature.SubjectNoticeKind{feature.Erasure}
	return []feature.Share{
		{Way: wayPassed, Hears: onlyErasure, Given: requestsOf(storedCard.passedTo), Held: heldPassed},
		{Way: wayOrigin, Hears: onlyErasure, Given: requestsOf(storedCard.passedFrom), Held: heldOrigin},
	}
}

func (c storedCard) passedTo() (list []feature.Holding) {
	for _, to := range c.others() {
		list = append(list, feature.Holding{Thing: feature.Thing{Way: wayPassed, Ref: string(c.ID)}, Holder: to, Since: c.At})
	}
	return list
}

// others are the balai to which c was passed. Earlier releases noted only the last one.
func (c storedCard) others() (list []domain.BalaiCode) {
	seen := map[domain.BalaiCode]bool{"": true}
	for _, to := range append([]domain.BalaiCode{c.To, c.TakenFrom, c.Bounced}, c.PassedTo...) {
		if !seen[to] {
			list, seen[to] = append(list, to), true
		}
	}
	return list
}

func (c storedCard) passedFrom() []feature.Holding {
	if c.From == "" {
		return nil
	}
	return []feature.Holding{{Thing: feature.Thing{Way: wayOrigin, Ref: string(c.Ref)}, Holder: c.From, Since: c.At}}
}

func requestsOf(holders func(storedCard) []feature.Holding) func(domain.Tx, domain.Case) ([]feature.Holding, error) {
	return func(tx domain.Tx, c domain.Case) (list []feature.Holding, _ error) {
		cards, err := allCards(tx)
		for _, card := range cards {
			if card.Case == c.ID && !card.Deleting {
				list = append(list, holders(card)...)
			}
		}
		return list, err
	}
}

func heldPassed(tx domain.Tx, from domain.BalaiCode, t feature.Thing) (*feature.Held, error) {
	return heldRequest(tx, passedID(from, ID(t.Ref)), func(storedCard) bool { return true })
}

func heldOrigin(tx domain.Tx, from domain.BalaiCode, t feature.Thing) (*feature.Held, error) {
	return heldRequest(tx, ID(t.Ref), func(c storedCard) bool {
		_, got := domain.First(c.others(), func(to domain.BalaiCode) bool { return to == from })
		return got
	})
}

func heldRequest(tx domain.Tx, id ID, shared func(storedCard) bool) (*feature.Held, error) {
	var c storedCard
	if !domain.IsID(string(id)) {
		return nil, errNoRequest
	}
	if found, err := requestCardsTable.Get(tx, domain.NodeOwner, id, &c); !found || c.Deleting || !shared(c) {
		return nil, err
	}
	if found, err := publicRequestsTable.Get(tx, id, id, new(content)); !found {
		return nil, err
	}
	return &feature.Held{
		Owner: string(id), Number: id.Number(), Path: "/permintaan/" + string(id), Busy: c.Case == "" && c.Answered.IsZero(),
		Links: []string{string(id)}, Onward: append(c.passedTo(), c.passedFrom()...),
	}, nil
}
