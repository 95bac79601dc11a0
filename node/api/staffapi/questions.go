package staffapi

import (
	"serasi/node/domain"
	"serasi/node/office/answers"
	"serasi/node/office/caselist"
	"serasi/node/office/circular"
	"serasi/node/platform/access"
)

// QuestionCalls returns the calls about counts that all balai are asked for.
func QuestionCalls(questions *answers.Service) Calls {
	return func(a *API) {
		r := a.chapter("national")
		r.get("/questions", "listQuestions", access.ReadNational).does("Questions to all balai: the built-in one, and then the newest first",
			noInput(func(c call) (domain.Page[answers.Asked], error) { return onePage(questions.List(c, c.by, c.lang)) }))
		r.get("/question-attributes", "listQuestionAttributes", access.ReadNational).does("What a question can use beside its period",
			noInput(func(c call) (domain.Page[caselist.CaseAttribute], error) {
				return onePage(questions.Attributes(c, c.by, c.lang))
			}))
		r.post("/question-papers", "proposeQuestion", access.ReadNational, readOnly).does(
			"What officers sign to ask all balai a question; hand each signature in with signCircular",
			withBody(func(c call, b answers.NewQuestion) (circular.Paper, error) {
				return questions.Propose(c, c.by, b, c.lang)
			}))
		r.get("/questions/{question}", "getQuestion", access.ReadNational).does("The sum of the answers, and where each balai stands",
			noInput(func(c call) (answers.Result, error) { return questions.Result(c, c.by, c.id(), c.lang) }))
		r.get("/questions/{question}/file", "downloadQuestion", access.ReadNational, streams).does("That sum as CSV",
			noInput(func(c call) (download, error) {
				result, err := questions.Result(c, c.by, c.id(), c.lang)
				return c.takeAway(result.Table(c.lang), err)
			}))
		r.get("/questions/{question}/own", "getOwnAnswer", domain.ReadReport).does("What this balai has answered, or would answer",
			noInput(func(c call) (answers.Own, error) { return questions.Own(c, c.by, c.id(), c.lang) }))
		r.post("/questions/{question}/agreement", "agreeToAnswer", domain.SignReport).does(
			"Send that answer, and that of each later round",
			withBody(func(c call, b agreeToAnswerInBody) (noContent, error) {
				return done(questions.Agree(c, c.by, c.id(), b.Hash))
			}))
		r.post("/questions/{question}/refusal", "refuseToAnswer", domain.SignReport).does("Refuse to answer, or stop answering",
			passIDNoContent(questions.Refuse))
	}
}

type agreeToAnswerInBody struct {
	Hash string `json:"hash" maxLength:"128" doc:"That of the answer as getOwnAnswer has shown it"`
}
