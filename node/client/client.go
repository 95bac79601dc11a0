// Package client calls the REST API of a SERASI node, with one method and one set of
// types for each call. It imports only the standard library.
//
// A method is named after its operation in the OpenAPI document. It takes the parts of
// the path, then the version that the caller saw (for edits), then the query or the
// body. A refusal comes back as a [*Problem]. After any other error the caller cannot
// know whether a write took place: [Client.WithKey] makes it safe to send it again.
package client

//go:generate go test ../api/staffapi -run ^TestClientIsCurrent$ -write-client

import (
	"cmp"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"time"
)

// A Client calls one node. Only URL is required. Many goroutines may use a Client at
// once, as long as none changes its fields.
type Client struct {
	URL      string       // of the node's pages: https://host:port
	Token    string       // empty for calls that need none
	Language string       // of the node's messages: "id" or "en"
	HTTP     *http.Client // nil: a shared client that uses Transport(nil)

	// WrapError, if set, turns the error of each failed call into the program's own.
	WrapError func(error) error

	key string
}

// WithKey returns a copy of c for one write. However often the copy sends that write
// within a day, the node does it once. Without WithKey each write gets a random
// Idempotency-Key.
func (c *Client) WithKey(key string) *Client {
	keyed := *c
	keyed.key = key
	return &keyed
}

// Transport returns a transport that checks the node's certificate with trust, or with
// the system's roots if trust is nil. It uses no proxy, because a node stands in the
// balai's own network.
func Transport(trust *tls.Config) *http.Transport {
	return &http.Transport{
		DialContext:           (&net.Dialer{Timeout: 5 * time.Second}).DialContext,
		TLSClientConfig:       trust,
		TLSHandshakeTimeout:   10 * time.Second,
		ResponseHeaderTimeout: 2 * time.Minute,
		IdleConnTimeout:       90 * time.Second,
		ForceAttemptHTTP2:     true,
	}
}

var defaultHTTP = &http.Client{Transport: Transport(nil)}

// Pinned trusts only the certificate with this SHA-256 fingerprint (lower-case hex),
// whatever its names and dates. A node writes the fingerprint into the file people.url
// in its data folder.
func Pinned(fingerprint string) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS12,
		InsecureSkipVerify: true, // VerifyConnection checks instead
		VerifyConnection: func(s tls.ConnectionState) error {
			if fmt.Sprintf("%x", sha256.Sum256(s.PeerCertificates[0].Raw)) != fingerprint {
				return errors.New("the certificate is not the one in the folder of the node")
			}
			return nil
		},
	}
}

// ErrUnreadable means that the node reported success, but its answer broke off or was
// not the expected JSON.
var ErrUnreadable = errors.New("the answer of the node cannot be read")

// Do sends any request and decodes the JSON answer into out, unless out is nil. A
// *json.RawMessage receives the answer as the node wrote it.
func (c *Client) Do(ctx context.Context, r Request, out any) error {
	resp, err := c.send(ctx, r)
	if err != nil {
		return c.wrap(err)
	}
	defer func() { _ = resp.Body.Close() }() // it was only read
	answer, err := io.ReadAll(resp.Body)
	if err == nil && out != nil && resp.StatusCode != http.StatusNoContent {
		err = json.Unmarshal(answer, out)
	}
	if err != nil {
		return c.wrap(fmt.Errorf("%w: %w", ErrUnreadable, err))
	}
	return nil
}

// Stream sends any request and returns the content of the answer. The caller closes it.
func (c *Client) Stream(ctx context.Context, r Request) (io.ReadCloser, error) {
	resp, err := c.send(ctx, r)
	if err != nil {
		return nil, c.wrap(err)
	}
	return resp.Body, nil
}

// ReadAll reads and closes a download: ReadAll(c.GetDocument(ctx, id, document)).
func ReadAll(content io.ReadCloser, err error) ([]byte, error) {
	if err != nil {
		return nil, err
	}
	b, err := io.ReadAll(content)
	return b, errors.Join(err, content.Close())
}

func call[T any](ctx context.Context, c *Client, r Request) (out T, err error) {
	err = c.Do(ctx, r, &out)
	return out, err
}

func (c *Client) send(ctx context.Context, r Request) (*http.Response, error) {
	req, err := r.encode(ctx, strings.TrimRight(c.URL, "/"), c.key)
	if err != nil {
		return nil, fmt.Errorf("write the request: %w", err)
	}
	if c.Language != "" {
		req.Header.Set("Accept-Language", c.Language)
	}
	if c.Token != "" {
		req.Header.Set("Authorization", "Bearer "+c.Token)
	}
	resp, err := cmp.Or(c.HTTP, defaultHTTP).Do(req)
	if err != nil {
		return nil, err
	}
	if resp.StatusCode >= http.StatusMultipleChoices {
		return nil, readProblem(resp)
	}
	return resp, nil
}

func (c *Client) wrap(err error) error {
	if c.WrapError == nil {
		return err
	}
	return c.WrapError(err)
}
