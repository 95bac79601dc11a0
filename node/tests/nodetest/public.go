package nodetest

import "net/http"

// PublicURL has the head switch the public port on, and returns its address without a final slash.
func (b *Balai) PublicURL() string {
	b.c.T.Helper()
	var port struct{ Address string }
	b.Must("head", http.MethodPut, "/public-port", map[string]bool{"on": true}, &port)
	return port.Address
}
