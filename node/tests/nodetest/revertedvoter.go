package nodetest

import "serasi/node/domain/referral"

// A RevertedVoter is the example of the guarantees, with a fourth member that does not vote.
type RevertedVoter struct {
	Remembering *Balai // the voter that has the offer, and has lost power
	Reverted    *Balai // the voter that had the offer, before it went back to a snapshot
	Behind      *Balai // the voter that was off when the offer was made
	Member      *Balai // which has made the offer, and stays on

	Offer referral.Handoff // to Behind
}

// RevertAVoter plays that example in a federation of four. It leaves a majority running that lacks a committed offer.
func (c *Cluster) RevertAVoter() (e RevertedVoter) {
	c.T.Helper()
	e.Remembering = c.Leader()
	var followers []*Balai
	for _, b := range c.others(e.Remembering.Code) {
		b.WaitLevel()
		if b.Member(b.Code).Voter {
			followers = append(followers, b)
		} else {
			e.Member = b
		}
	}
	if len(followers) != 2 || e.Member == nil {
		c.T.Fatal("the example needs three voters and a fourth member")
	}
	e.Reverted, e.Behind = followers[0], followers[1]
	e.Behind.Stop()
	e.Reverted.Stop()
	snapshot := e.Reverted.Image()
	e.Reverted.Start()
	e.Offer = e.Member.Offer(e.Member.Open("Paimin", nil).ID, e.Behind.Code, nil)
	e.Member.WaitStage(e.Offer.ID, "offered")
	e.Member.WaitLevel()

	c.Kill(e.Remembering.Code, e.Reverted.Code)
	e.Reverted.PutBack(snapshot)
	e.Reverted.Start()
	e.Behind.Start()
	return e
}
