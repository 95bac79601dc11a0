package nodetest

// SignInAgain gives an account a new token, which As and Do use from then on.
func (b *Balai) SignInAgain(login string, scopes ...string) {
	b.c.T.Helper()
	b.tokens.Store(login, b.token(login, scopes))
}
