package nodetest

import (
	"crypto/tls"
	"encoding/json"
	"net/http"
	"strconv"
)

// Password is that of every account of a balai under test. The logins are the
// short roles: admin, worker, head, desk, dpo, supervisor.
const Password = password

// URL is the address of the balai's pages, without a slash at its end.
func (b *Balai) URL() string {
	if b.config.InsecureHTTP {
		return "http://" + b.config.People
	}
	return "https://" + b.config.People
}

// anyCertificate lets the calls of a test reach a balai for which it has switched InsecureHTTP off.
var anyCertificate = func() *http.Transport {
	t := http.DefaultTransport.(*http.Transport).Clone()
	t.TLSClientConfig = &tls.Config{InsecureSkipVerify: true}
	return t
}()

// At is what is sent as an edit of what was seen at a version.
type At struct {
	Version uint64
	Body    any
}

// MarshalJSON writes the body alone: the version goes into If-Match.
func (a At) MarshalJSON() ([]byte, error) { return json.Marshal(a.Body) }

func (a At) header() (name, value string) {
	return "If-Match", strconv.Quote(strconv.FormatUint(a.Version, 10))
}
