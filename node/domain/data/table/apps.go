package table

// The programs of partners.
var (
	// Code of the partner; the term is that of a token that has ended.
	Apps      = ofNobody("apps", keptFor(30))
	AppUse    = ofNobody("app use")                                      // the same
	AppTokens = ofCodes("app tokens", "app-token", revokes(EndedAccess)) // hash of a token; empty once it is revoked
)
