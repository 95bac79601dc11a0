package nodetest

import (
	"net/http"
	"slices"

	"serasi/node/client"
	"serasi/node/office/answers"
	"serasi/node/office/circular"
)

// Ask has the head write a question to all balai, and the officer sign it. It returns the question's id.
func (b *Balai) Ask(title, filter, repeat string) string {
	b.c.T.Helper()
	var paper circular.Paper
	b.Must("head", http.MethodPost, "/question-papers", client.NewQuestion{Title: title, Filter: filter, Repeat: repeat}, &paper)
	signature := circular.CircularSignature{Text: paper.Text, Approval: *b.c.SignPaper(paper).Approval, File: paper.File}
	var signed client.Circular
	b.Must("admin", http.MethodPost, "/circulars/signatures", signature, &signed)
	return signed.ID
}

// OwnAnswer waits until a question is open here, and returns what this balai has answered or would answer.
func (b *Balai) OwnAnswer(id string) (own client.OwnAnswer) {
	b.c.T.Helper()
	b.c.WaitFor("the question to reach "+b.Code, func() bool {
		var all client.Page[client.AskedQuestion]
		b.Must("head", http.MethodGet, "/questions", nil, &all)
		return slices.ContainsFunc(all.Items, func(q client.AskedQuestion) bool { return q.ID == id && q.State == answers.Open })
	})
	b.Must("head", http.MethodGet, "/questions/"+id+"/own", nil, &own)
	return own
}

// Agree has the head agree to answer a question.
func (b *Balai) Agree(id string) {
	b.c.T.Helper()
	b.Must("head", http.MethodPost, "/questions/"+id+"/agreement", client.AgreeToAnswerInput{Hash: b.OwnAnswer(id).Hash}, nil)
}
