package fhir

import (
	"bytes"
	"cmp"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"serasi/node/api/apigateway"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
)

// The token endpoint has the path that it has at SATUSEHAT, so that a program changes only the host.
const (
	oauthPath = "/oauth2/v1"
	tokenPath = "/accesstoken"

	maxTokenRequest = 4 << 10 // bytes
	grantField      = "grant_type"
)

// TokenAPI returns the OAuth 2 endpoint for the client credentials grant (RFC 6749, section 4.4). The client
// secret is the program's token. It identifies the program by itself, so any client id will do.
func TokenAPI(apps *partnerapp.Service) apigateway.API {
	route := apigateway.Route{
		Method: http.MethodPost, Path: tokenPath, Scope: partnerapp.FHIR, MaxBody: maxTokenRequest,
		Reads:   true, // some programs ask before each call, which must not use up their writes
		Serve:   func(c *apigateway.Call) (apigateway.Response, error) { return issueToken(apps, c) },
		Example: apigateway.Example{Type: "application/x-www-form-urlencoded", Body: "grant_type=client_credentials"},
	}
	return apigateway.API{
		Path: oauthPath, Type: "application/json", Routes: []apigateway.Route{route}, Refuse: oauthError, Credential: clientSecret,
	}
}

func formIn(body []byte) url.Values {
	form, _ := url.ParseQuery(strings.TrimSpace(string(body))) // a field that cannot be read is missing
	return form
}

// clientSecret never reads the query, which proxies log.
func clientSecret(r *http.Request) string {
	if _, secret, ok := r.BasicAuth(); ok {
		return secret
	}
	body, err := io.ReadAll(io.LimitReader(r.Body, maxTokenRequest+1))
	if err != nil {
		return ""
	}
	r.Body = io.NopCloser(bytes.NewReader(body))
	return strings.TrimSpace(formIn(body).Get("client_secret"))
}

func issueToken(apps *partnerapp.Service, c *apigateway.Call) (apigateway.Response, error) {
	if cmp.Or(formIn(c.Data).Get(grantField), c.URL.Query().Get(grantField)) != "client_credentials" {
		return apigateway.Response{}, badRequest(at(grantField, domain.Invalid.Because("grant_type must be client_credentials")))
	}
	token, life, err := apps.AccessToken(c.Context(), c.Caller)
	return apigateway.Response{Body: object{
		"access_token": token,
		"token_type":   "Bearer",
		"expires_in":   int(life.Seconds()),
		"issued_at":    strconv.FormatInt(time.Now().UnixMilli(), 10), // as at SATUSEHAT, whose clients compute the expiry from it
		"scope":        strings.Join(domain.StringsOf(c.Caller.Scopes...), " "),
	}}, err
}

func oauthError(r apigateway.Refusal) any {
	code := "invalid_request"
	switch {
	case r.Status == http.StatusUnauthorized:
		code = "invalid_client"
	case r.Status == http.StatusForbidden:
		code = "unauthorized_client"
	case r.Status >= http.StatusTooManyRequests:
		code = "temporarily_unavailable"
	case len(r.FieldErrors) > 0 && r.FieldErrors[0].Field == grantField:
		code = "unsupported_grant_type"
	}
	return object{"error": code, "error_description": r.Words}
}
