package hsds

import "time"

// The objects of the standard, with the fields that a balai can fill.

type organization struct {
	ID            string       `json:"id"`
	Name          string       `json:"name"`
	AlternateName string       `json:"alternate_name,omitempty"`
	Description   string       `json:"description"`
	Identifiers   []identifier `json:"organization_identifiers,omitempty"`
	Phones        []phone      `json:"phones,omitempty"`
	Locations     []location   `json:"locations,omitempty"`
	Attributes    []attribute  `json:"attributes,omitempty"`
	Services      []service    `json:"services,omitempty"`

	known string // all names and places by which people look for it
}

type identifier struct {
	ID         string `json:"id"`
	Type       string `json:"identifier_type"`
	Identifier string `json:"identifier"`
}

type phone struct {
	ID          string `json:"id"`
	Number      string `json:"number"`
	Type        string `json:"type"`
	Description string `json:"description"`
}

type location struct {
	ID             string          `json:"id"`
	Type           string          `json:"location_type"`
	OrganizationID string          `json:"organization_id"`
	Name           string          `json:"name"`
	Description    string          `json:"description,omitempty"`
	Latitude       *float64        `json:"latitude,omitempty"`
	Longitude      *float64        `json:"longitude,omitempty"`
	Addresses      []address       `json:"addresses,omitempty"`
	Accessibility  []accessibility `json:"accessibility,omitempty"`

	postcode string
}

type address struct {
	ID       string `json:"id"`
	Street   string `json:"address_1"`
	City     string `json:"city"`
	Province string `json:"state_province"`
	Postcode string `json:"postal_code"`
	Country  string `json:"country"`
	Type     string `json:"address_type"`
}

type accessibility struct {
	ID          string `json:"id"`
	Description string `json:"description"`
	Details     string `json:"details"`
}

type service struct {
	ID             string    `json:"id"`
	OrganizationID string    `json:"organization_id,omitempty"`
	Name           string    `json:"name"`
	Status         string    `json:"status"`
	Description    string    `json:"description,omitempty"`
	Application    string    `json:"application_process,omitempty"`
	Eligibility    string    `json:"eligibility_description,omitempty"`
	MinimumAge     int       `json:"minimum_age,omitempty"`
	MaximumAge     int       `json:"maximum_age,omitempty"`
	LastModified   time.Time `json:"last_modified,omitzero"`

	Organization *organization       `json:"organization,omitempty"`
	Phones       []phone             `json:"phones,omitempty"`
	Schedules    []schedule          `json:"schedules,omitempty"`
	Areas        []area              `json:"service_areas,omitempty"`
	AtLocations  []serviceAtLocation `json:"service_at_locations,omitempty"`
	Capacities   []capacity          `json:"capacities,omitempty"`
	Attributes   []attribute         `json:"attributes,omitempty"`
}

type schedule struct {
	ID          string `json:"id"`
	Description string `json:"description,omitempty"`
	ValidFrom   string `json:"valid_from,omitempty"`
	ValidTo     string `json:"valid_to,omitempty"`
	Timezone    int    `json:"timezone,omitempty"` // hours east of UTC
}

type area struct {
	ID         string `json:"id"`
	Name       string `json:"name"`
	Extent     string `json:"extent"`
	ExtentType string `json:"extent_type"`
}

type serviceAtLocation struct {
	ID         string    `json:"id"`
	ServiceID  string    `json:"service_id"`
	LocationID string    `json:"location_id"`
	Service    *service  `json:"service,omitempty"`
	Location   *location `json:"location,omitempty"`
}

// capacity came with version 3.1. A reader of 3.0 finds the same in the description of the service.
type capacity struct {
	ID        string    `json:"id"`
	Unit      unit      `json:"unit"`
	Available int       `json:"available"`
	Maximum   int       `json:"maximum"`
	Updated   time.Time `json:"updated"`
}

type unit struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

type attribute struct {
	ID   string `json:"id"`
	Term term   `json:"taxonomy_term"`
}

type taxonomy struct {
	ID          string `json:"id"`
	Name        string `json:"name"`
	Description string `json:"description"`
}

type term struct {
	ID          string `json:"id"`
	Code        string `json:"code"`
	Name        string `json:"name"`
	Description string `json:"description"`
	ParentID    string `json:"parent_id,omitempty"`
	TaxonomyID  string `json:"taxonomy_id"`
	Language    string `json:"language"`
}

// A list has the direct fields of its objects, and not what hangs on them.

func (o organization) direct() organization {
	return organization{ID: o.ID, Name: o.Name, AlternateName: o.AlternateName, Description: o.Description}
}

func (l location) direct() location {
	l.Addresses, l.Accessibility = nil, nil
	return l
}

func (s service) direct() service {
	s.Organization, s.Phones, s.Schedules, s.Areas, s.AtLocations, s.Capacities, s.Attributes = nil, nil, nil, nil, nil, nil, nil
	return s
}
