package staffapi

import (
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/referrals/programme"
)

func (a letterCalls) proposalRoutes() {
	r, proposals := a.chapter("programmes"), a.proposals
	proposalETag := etag(func(p programme.Proposal) uint64 { return p.Version })
	r.post("/proposals", "proposePeople", domain.PrepareOffer, created).does(
		"Add people to the draft for a programme and an office; a confidential case gets its own", passBody(proposals.Propose))
	r.get("/proposals", "listProposals", domain.Find).does("Proposals with somebody whose case you may read, the overdue first",
		withParams(func(c call, q proposalsQuery) (programme.ProposalList, error) {
			return proposals.List(c, c.by, into[programme.Query](q))
		}))
	r.get("/proposals.csv", "listProposalsCSV", domain.Find, streams).does("The whole list, a row for each case number",
		withParams(func(c call, q ProposalFilter) (download, error) {
			return c.takeAway(proposals.Table(c, c.by, into[programme.Query](q), c.lang))
		}))
	r.get("/proposals/{id}", "getProposal", domain.Find, proposalETag).does("One proposal", passID(proposals.Get))
	r.post("/proposals/{id}/sign", "signProposal", domain.Offer, ifMatch, proposalETag).does(
		"Make its letter; whoever must not be named any more is left out", passIDVersionBody(proposals.Sign))
	r.post("/proposals/{id}/answer", "answerProposal", domain.AddToCase, or(domain.PrepareOffer)).does("Enter what the office decided, or withdraw people",
		withBody(func(c call, b programme.ProposalAnswer) (noContent, error) {
			return done(proposals.Answer(c, c.by, c.id(), b))
		}))
	r.get("/proposals/{id}/annex", "getProposalAnnex", domain.PrepareOffer).does("The names that go with the letter", passID(proposals.Annex))
	r.get("/proposals/{id}/annex.csv", "getProposalAnnexCSV", domain.Export, streams).does(
		"The same as a table that the office fills in and that can then be imported",
		noInput(func(c call) (download, error) { return c.takeAway(proposals.AnnexTable(c, c.by, c.id())) }))

	listsETag := etag(func(l letter.OwnLists) uint64 { return l.Version })
	r.get("/own-lists", "getOwnLists", domain.ReadStatus, listsETag).does("Programmes and laws that this balai added", passActor(proposals.Lists))
	r.put("/own-lists", "setOwnLists", domain.SetUp, ifMatch, listsETag).does("Replace them",
		withBody(func(c call, b letter.OwnLists) (letter.OwnLists, error) {
			return proposals.SetLists(c, c.by, c.version, b)
		}))
}

// ProposalFilter narrows the list of proposals.
type ProposalFilter struct {
	State     string `query:"state" enum:"draft,sent,overdue,done"`
	Programme string `query:"programme" maxLength:"80"`
	Case      hexID  `query:"case"`
}

type proposalsQuery struct {
	ProposalFilter
	Paging
}
