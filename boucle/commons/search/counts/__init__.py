"""Territory statistics: published content, searches and page views."""
