package partnerapi

import (
	"net/http"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/programme"
)

func (a api) resultRoutes() []apigateway.Route {
	return []apigateway.Route{{
		Method: http.MethodPost, Path: "/results", Scope: partnerapp.Results, Serve: taking(a.deliver), MaxBody: 256 << 10,
		Name: "deliverResults", Summary: "Say who of a proposal gets the programme. The first answer about a person stands", In: Results{}, Out: ResultsReceipt{},
		Example: apigateway.Example{Body: `{"letter":"{letter}","results":[{"case":"{case}","answer":"granted"}]}`},
	}}
}

// Results answer one letter of the balai.
type Results struct {
	Letter  string   `json:"letter" doc:"Number of the letter that proposed them"`
	Results []Result `json:"results" maxItems:"200"`
}

// A Result is about one person.
type Result struct {
	Case   string `json:"case" doc:"Nomor kasus, as in the annex of the letter"`
	Answer string `json:"answer" enum:"granted,refused"`
	Day    string `json:"day,omitempty" format:"date" doc:"Without it: today"`
	Number string `json:"number,omitempty" doc:"Of the decision, the card or the paper"`
	Remark string `json:"remark,omitempty" maxLength:"200"`
}

// A ResultsReceipt does not say whom the balai still has.
type ResultsReceipt struct {
	Received int `json:"received" doc:"How many were sent. Whoever stays without an answer goes on waiting at the balai"`
}

func (a api) deliver(c *apigateway.Call, in Results) (apigateway.Response, error) {
	var list []programme.Result
	for _, r := range in.Results {
		list = append(list, programme.Result{Case: r.Case, Answer: r.Answer, Day: domain.Day(r.Day), Number: r.Number, Remark: r.Remark})
	}
	from := programme.Office{Partner: c.Caller.Partner.Code, Line: c.Caller.Wrote("result of a proposal")}
	c.Took()
	return apigateway.Response{Body: ResultsReceipt{len(list)}}, a.Proposals.Deliver(c.Context(), from, in.Letter, list)
}
