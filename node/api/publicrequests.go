package api

import asking "serasi/node/request"

func (a *API) publicRequestRoutes() {
	r, requests := a.chapter("public"), a.cfg.Requests
	r.get("/public-port", "getPublicPort").does("Whether families and partners can reach this balai, and where",
		passActor(requests.PublicPort))
	r.put("/public-port", "switchPublicPort").does("Open or close the public port",
		withBody(func(c call, b portSwitchBody) (asking.PublicPort, error) { return requests.SwitchPort(c, c.by, b.On) }))
}

type portSwitchBody struct {
	On bool `json:"on"`
}
