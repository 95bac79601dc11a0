package table

// The programs of partners.
var (
	Apps      = ofNobody("apps", "partnerapp.appRow", keptFor(30)) // code of the partner; the term is that of a token that has ended
	AppUse    = ofNobody("app use", "partnerapp.useRow")           // the same
	AppTokens = ofCodes("app tokens", "string", "app-token")       // hash of a token; empty once it is revoked
)
